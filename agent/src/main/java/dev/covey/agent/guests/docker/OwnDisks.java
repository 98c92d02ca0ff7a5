package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.ContainerIds;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.UnconfinedCommand;
import dev.covey.model.disk.DurableFiles;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Gives a container with a disk size a file system of that size, so that the kernel enforces it (decision 116). The
 * engine's directories for the container's root and for its image's {@code VOLUME}s become links into it. While it is
 * not mounted the links lead nowhere, so the container never starts without its files. Needs Podman and root.
 * Thread-safe for different instances; blocks.
 */
final class OwnDisks {
    private static final Logger LOG = LoggerFactory.getLogger(OwnDisks.class);
    private static final Path MOUNT_POINTS = Path.of("/run/covey-disks");
    private static final String SUFFIX = ".disk";
    private static final Duration TIME_LIMIT = Duration.ofMinutes(30);
    private static final long FULL_BYTES = 1 << 20;

    /** The least size of XFS, and more than it needs for itself. */
    private static final long OVERHEAD_BYTES = 320 << 20;

    private final String node;
    private final Path directory;
    private final Set<String> triedToMount = ConcurrentHashMap.newKeySet();
    private final Map<String, String> warnings = new ConcurrentSkipListMap<>();

    /** Keeps each file system as a file in a directory. */
    OwnDisks(String node, Path directory) {
        this.node = node;
        this.directory = directory;
    }

    private Path image(String instance) {
        return directory.resolve(instance + SUFFIX).toAbsolutePath();
    }

    private Path mountPoint(String instance) {
        return MOUNT_POINTS.resolve(BridgeNames.digest(node) + "-" + instance);
    }

    /** Returns whether the kernel limits what an instance writes. */
    boolean confines(String instance) {
        return Files.exists(mountPoint(instance).resolve("root"));
    }

    /** Returns whether an instance has a file system that is not ready. The engine cannot inspect it then. */
    boolean isUnavailable(String instance) {
        return Files.exists(image(instance))
                && !Files.exists(mountPoint(instance).resolve("volumes"));
    }

    /** Returns the directories with the files of an instance that it {@link #confines}. */
    List<Path> directories(String instance) {
        return Stream.of("root", "volumes").map(mountPoint(instance)::resolve).toList();
    }

    /** Moves the directories of a container that has never run, except the volumes that it has inherited. */
    void adopt(DockerConnection docker, InstanceItem instance, List<DeclaredVolumes.EngineVolume> inherited)
            throws IOException {
        String id = instance.getId();
        boolean exists = Files.exists(image(id));
        if (!exists && !(instance.getOwnFileSystem() && HostPrograms.isRoot() && docker.isPodman())) {
            return;
        }
        JsonNode container = docker.inspect(id);
        Optional<Path> root = rootDirectory(docker, id, container);
        long imageBytes = docker.inspectImage(container.required("Image").asString())
                .path("Size")
                .asLong(0);
        if (root.isEmpty() || (!exists && !create(instance, imageBytes))) {
            return;
        }
        mount(id);
        List<Path> volumes = ContainerRoots.anonymousVolumes(container).values().stream()
                .filter(data -> inherited.stream()
                        .noneMatch(old -> Path.of(old.source()).equals(data)))
                .map(data -> data.resolveSibling(""))
                .toList();
        // At the first start, the engine copies the image's files into the volumes. They do not count.
        long seeded = volumes.isEmpty() ? 0 : imageBytes;
        run(
                id,
                Stream.concat(Stream.of("adopt", limit(instance), seeded, root.get()), volumes.stream())
                        .toArray());
    }

    /**
     * Returns false on a machine that cannot mount one, as in a container without loop devices. It also declines to
     * take more than half of the free space, which images and containers without a size need too.
     */
    private boolean create(InstanceItem instance, long imageBytes) throws IOException {
        if (!DiskReserve.hasRoom(directory, 2 * (limit(instance) + imageBytes + OVERHEAD_BYTES))) {
            warnings.put(
                    instance.getId(),
                    "The disk size of instance '%s' is not reserved, because it needs more than half of the free space. It is only checked every 30 seconds."
                            .formatted(instance.getName()));
            return false;
        }
        try {
            run(instance.getId(), "create", limit(instance));
            return true;
        } catch (IOException e) {
            LOG.warn("the kernel cannot limit the disk of instance {}: {}", instance.getName(), e.getMessage());
            run(instance.getId(), "delete");
            return false;
        }
    }

    private static Optional<Path> rootDirectory(DockerConnection docker, String instance, JsonNode container)
            throws IOException {
        Optional<Path> root = switch (container.at("/GraphDriver/Name").asString("")) {
            case "overlay" ->
                Optional.ofNullable(
                        Path.of(container.at("/GraphDriver/Data/UpperDir").asString(""))
                                .getParent());
            case "vfs" -> {
                String path = "/v4.0.0/libpod/containers/" + DockerConnection.name(instance);
                try (InputStream answer =
                        docker.request("POST", path + "/mount").open()) {
                    yield Optional.of(Path.of(new String(answer.readNBytes(4096), StandardCharsets.UTF_8).strip()));
                } finally {
                    docker.request("POST", path + "/unmount").send();
                }
            }
            default -> Optional.empty();
        };
        return root.filter(path -> path.toString().matches("/.*/[0-9a-f]{64}") && Files.isDirectory(path));
    }

    private long limit(InstanceItem instance) {
        return instance.getDiskBytes() > 0
                ? instance.getDiskBytes()
                : directory.toFile().getTotalSpace();
    }

    /** Mounts the file systems after a reboot. One that fails is tried again when its instance starts. */
    synchronized void mountAll() {
        for (String name : Objects.requireNonNullElse(
                directory.toFile().list((_, file) -> file.endsWith(SUFFIX)), new String[0])) {
            String instance = name.substring(0, name.length() - SUFFIX.length());
            try {
                if (triedToMount.add(instance)) {
                    mount(instance);
                }
            } catch (IOException e) {
                LOG.warn("cannot mount the disk of instance {}: {}", instance, e.getMessage());
            }
        }
    }

    private void mount(String instance) throws IOException {
        if (isUnavailable(instance)) {
            run(instance, "attach");
        }
    }

    /** Mounts an instance's file system if it has one, with enough room for a start. */
    void prepareStart(InstanceItem instance) throws IOException {
        mount(instance.getId());
        resize(instance);
        if (confines(instance.getId()) && isFull(instance.getId())) {
            run(instance.getId(), "lend");
        }
    }

    /** Gives an instance's file system the assigned size, also while it is in use, and notes whether it is full. */
    void resize(InstanceItem instance) throws IOException {
        String id = instance.getId();
        if (!confines(id)) {
            return;
        }
        long missing = recorded(id, "missing");
        if (recorded(id, "limit") != limit(instance) || (missing > 0 && DiskReserve.hasRoom(directory, missing))) {
            run(id, "limit", limit(instance));
        }
        if (recorded(id, "missing") > 0 && !isUnwanted(instance)) {
            warnings.put(
                    id,
                    "The disk of instance '%s' cannot grow to its size. Free space on this worker, or lower its --disk."
                            .formatted(instance.getName()));
        } else if (isFull(id)) {
            warnings.put(
                    id,
                    "Instance '%s' has filled its disk. Delete files in it, or raise its --disk."
                            .formatted(instance.getName()));
        } else {
            warnings.remove(id);
        }
    }

    private long recorded(String instance, String file) {
        return KernelFiles.numbers(KernelFiles.read(mountPoint(instance).resolve(file)), 0, 1)[0];
    }

    private boolean isFull(String instance) {
        return mountPoint(instance).toFile().getUsableSpace() < FULL_BYTES;
    }

    /** Returns whether an instance has a file system but no disk size any more. Only a rebuild takes its files out. */
    boolean isUnwanted(InstanceItem instance) {
        return instance.getDiskBytes() == 0 && confines(instance.getId());
    }

    /** Returns a sentence for each instance whose disk is full, or for which the worker lacks space. */
    List<String> warnings() {
        return List.copyOf(warnings.values());
    }

    /** Deletes the file system of an instance that has neither a container nor volumes in the engine. */
    void delete(String instance) throws IOException {
        if (Files.exists(image(instance))) {
            run(instance, "delete");
        }
        triedToMount.remove(instance);
        warnings.remove(instance);
    }

    private void run(String instance, Object... action) throws IOException {
        triedToMount.add(instance);
        // systemd would expand the variables of a script in a command line.
        Path script = Path.of("/run", "covey-own-disk-" + BridgeNames.digest(node + instance));
        try (InputStream text = Objects.requireNonNull(OwnDisks.class.getResourceAsStream("own-disk.sh"))) {
            DurableFiles.write(script, text.readAllBytes());
            UnconfinedCommand.run(
                    TIME_LIMIT,
                    Stream.concat(
                                    Stream.of(
                                            "sh",
                                            script,
                                            image(instance),
                                            mountPoint(instance),
                                            ContainerIds.FIRST,
                                            DiskReserve.bytes(directory.toFile().getTotalSpace())),
                                    Stream.of(action))
                            .map(String::valueOf)
                            .toList());
        } finally {
            DurableFiles.delete(script);
        }
    }
}
