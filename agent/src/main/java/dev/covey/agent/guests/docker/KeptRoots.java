package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.RootTrash;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.TrashedRootItem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps containers' own files in the trash. A deleted container simply stays. Files whose container must make way for
 * another of the same instance are saved as a tar file. Thread-safe; calls block.
 */
final class KeptRoots implements RootTrash {
    private static final String SUFFIX = ".tar";
    private static final int MAX_CONFIGURATION_BYTES = 8 << 20;

    private final Path directory;
    private final ContainerRoots roots;
    private final AppliedSettings applied;
    private final DockerNetworks networks;
    private final SecretMounts secrets;
    private final VolumeStore volumes;
    private final Clock clock;

    /** The files that the trash of this incarnation has had since the agent started. */
    private final Set<Path> named = ConcurrentHashMap.newKeySet();

    private volatile Set<Path> wanted = Set.of();

    /** Where the files of the containers that have migrated away belong, by instance id. */
    private volatile Map<String, List<Path>> migrated = Map.of();

    private volatile long incarnation;

    KeptRoots(DockerEngine.Storage storage, ContainerRoots roots, DockerNetworks networks, Clock clock) {
        this.clock = clock;
        this.directory = storage.directory().resolve("kept.roots");
        this.roots = roots;
        this.applied = new AppliedSettings(storage.directory());
        this.networks = networks;
        this.secrets = new SecretMounts(storage.directory());
        this.volumes = storage.volumes();
    }

    private Path file(String instance, String root) {
        return directory.resolve(instance + "." + root + SUFFIX);
    }

    private Path file(InstanceItem instance) {
        return file(instance.getId(), AppliedSettings.rootOf(instance));
    }

    private static Path configuration(Path file) {
        return Path.of(file + ".json");
    }

    @Override
    public void keep(List<TrashedRootItem> items, long present) {
        if (present != incarnation) {
            named.clear();
            incarnation = present;
        }
        wanted = items.stream()
                .map(item -> file(item.getInstance(), item.getRoot()))
                .collect(Collectors.toSet());
        named.addAll(wanted);
        migrated = items.stream()
                .filter(TrashedRootItem::getMigrated)
                .collect(Collectors.groupingBy(
                        TrashedRootItem::getInstance,
                        Collectors.mapping(item -> file(item.getInstance(), item.getRoot()), Collectors.toList())));
    }

    /**
     * Saves the files of a stopped container that a new image replaces. Their entry arrives with that image. Without
     * one, as after a restore of the cluster, it only tries.
     */
    void saveReplaced(InstanceItem created) throws InstanceException {
        try {
            save(created.getId(), file(created));
        } catch (InstanceException e) {
            if (wanted.contains(file(created))) {
                throw new InstanceException(
                        "Cannot keep its old files in the trash. Make room, or empty that entry of the trash. "
                                + e.getMessage(),
                        e);
            }
        }
    }

    /** Returns whether the trash has the files of a container that leaves this worker. */
    boolean wants(InstanceItem created) {
        return placeOf(created).isPresent();
    }

    /** Saves the files of a container that it {@link #wants}. */
    void saveLeaving(InstanceItem created) throws InstanceException {
        save(created.getId(), placeOf(created).orElseThrow());
    }

    private Optional<Path> placeOf(InstanceItem created) {
        return migrated.getOrDefault(created.getId(), List.of()).stream()
                .filter(file -> !Files.exists(file))
                .max(Comparator.naturalOrder())
                .or(() -> inFailedOverVolume(created))
                .or(() -> Optional.of(file(created)).filter(wanted::contains));
    }

    /** After a failover, they are a part of the container's first volume in the trash. */
    private Optional<Path> inFailedOverVolume(InstanceItem created) {
        return created.getVolumesList().stream()
                .filter(volume ->
                        !VolumeStore.isShared(volume) && created.getService().isEmpty())
                .findFirst()
                .flatMap(volume -> volumes.unsavedContainerFiles(volume, created.getId()));
    }

    private void save(String instance, Path file) throws InstanceException {
        Path unfinished = Path.of(file + ".new");
        try {
            SecretFile.ensurePrivateDirectory(Objects.requireNonNull(file.getParent()));
            roots.export(instance, unfinished);
            SecretFile.write(configuration(file), roots.configuration(instance));
            DurableFiles.move(unfinished, file);
        } catch (IOException | ProblemException e) {
            throw new InstanceException(TaskException.reason(e), e);
        } finally {
            SecretFile.delete(unfinished);
        }
    }

    /** Returns whether an instance is to get saved files back. */
    boolean has(InstanceItem instance) {
        return Files.exists(file(instance));
    }

    /** Makes saved files the root image of an instance that {@link #has} them. */
    void load(InstanceItem instance) throws InstanceException {
        Path file = file(instance);
        roots.load(
                instance.getId(),
                file,
                SecretFile.read(configuration(file), MAX_CONFIGURATION_BYTES).orElseThrow());
    }

    /** Deletes the saved copy of files that a container has now. */
    void discard(InstanceItem instance) {
        erase(file(instance));
    }

    private void erase(Path file) {
        if (Files.exists(file)) {
            SecretFile.delete(file);
            SecretFile.delete(configuration(file));
        }
        named.remove(file);
    }

    /** A file that this agent has never seen in the trash gets the trash's full time. */
    @Override
    public Set<String> unwanted(Collection<InstanceItem> assigned) {
        named.removeIf(path -> !wanted.contains(path) && !Files.exists(path));
        Set<Path> returning = assigned.stream().map(this::file).collect(Collectors.toSet());
        long expired = clock.instant().minus(TrashSpec.KEPT_FOR).toEpochMilli();
        return Stream.ofNullable(directory.toFile().listFiles((_, name) -> name.endsWith(SUFFIX)))
                .flatMap(Stream::of)
                .filter(file -> named.contains(file.toPath()) || file.lastModified() < expired)
                .filter(file -> !wanted.contains(file.toPath()) && !returning.contains(file.toPath()))
                .map(File::getName)
                .collect(Collectors.toSet());
    }

    @Override
    public void erase(String name) {
        erase(directory.resolve(name));
    }

    /**
     * Another network may get the range of its own. Without its address it counts as outdated, so a restore rebuilds
     * it.
     */
    @Override
    public void retire(String instance) throws InstanceException {
        Optional<InstanceItem> created = applied.find(instance).filter(InstanceItem::hasNetwork);
        if (created.isPresent()) {
            applied.save(created.get().toBuilder()
                    .setNetwork(created.get().getNetwork().toBuilder().clearAddress())
                    .build());
            roots.access().call("to take the container out of its network", docker -> {
                networks.detach(docker, instance);
                return null;
            });
        }
        secrets.delete(instance);
    }

    @Override
    public long bytes(TrashedRootItem root) throws InstanceException {
        return root.getDeleted()
                ? roots.access()
                        .call(
                                "to measure the container's files",
                                _ -> roots.usage().ownBytes(root.getInstance()))
                : file(root.getInstance(), root.getRoot()).toFile().length();
    }

    @Override
    public boolean isDiskFull() throws InstanceException {
        return Stream.concat(Stream.of(applied.directory()), roots.usage().directory().stream())
                .map(Path::toFile)
                .anyMatch(disk -> disk.getTotalSpace() > 0
                        && DiskReserve.lackingBytes(disk.getTotalSpace(), disk.getUsableSpace()) > 0);
    }
}
