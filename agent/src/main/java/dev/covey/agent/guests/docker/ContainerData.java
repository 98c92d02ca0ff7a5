package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.EnumNames;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Knows where a container's data is, and carries it over when the container is replaced. Thread-safe; calls block. */
final class ContainerData {
    private static final int MAX_KNOWN_IMAGES = 1000;

    private final DockerEngine.Storage storage;
    private final ContainerRoots roots;
    private final AppliedSettings applied;
    private final DeclaredVolumes declared;
    private final VolumeFiller filler;
    private final KeptRoots kept;
    private final HostPrograms programs;
    private final Map<String, List<String>> volumesOfImages = new ConcurrentHashMap<>();

    /** The temporary archives that an instance can have. */
    enum ScratchFile {
        ROOT,
        CHANGES,
        SNAPSHOT,
        NEW_VOLUME
    }

    ContainerData(
            DockerEngine.Storage storage,
            ContainerRoots roots,
            FileArchives archives,
            KeptRoots kept,
            HostPrograms programs) {
        this.storage = storage;
        this.roots = roots;
        this.applied = new AppliedSettings(storage.directory());
        this.declared = new DeclaredVolumes(storage.directory());
        this.filler = new VolumeFiller(roots, storage.mounts(), declared, archives);
        this.kept = kept;
        this.programs = programs;
    }

    /** Returns the path of a temporary archive, which is deleted with the instance at the latest. */
    Path scratch(String instance, ScratchFile file) {
        SecretFile.ensurePrivateDirectory(storage.directory());
        return storage.directory().resolve(instance + "." + EnumNames.of(file) + ".tar");
    }

    /** Returns the {@code VOLUME}s of a container, given its entry in the engine's list. */
    InstanceEngine.ImageVolumes describe(DockerConnection docker, String instance, JsonNode entry, boolean stopped)
            throws IOException {
        List<String> unmoved = new ArrayList<>(enginePaths(entry));
        if (!declared.of(instance).isEmpty()) {
            try {
                applied.find(instance).ifPresent(created -> unmoved.addAll(filler.pendingPaths(created)));
            } catch (InstanceException e) {
                throw new IOException(e.getMessage(), e);
            }
        }
        return new InstanceEngine.ImageVolumes(
                imageVolumes(docker, entry.path("ImageID").asString("")),
                List.copyOf(unmoved),
                stopped && !unmoved.isEmpty() && isFresh(docker, instance));
    }

    private static List<String> enginePaths(JsonNode container) {
        return ContainerRoots.anonymousVolumes(container).keySet().stream()
                .map(path -> "/" + path)
                .toList();
    }

    private List<String> imageVolumes(DockerConnection docker, String image) throws IOException {
        List<String> paths = volumesOfImages.get(image);
        if (paths == null) {
            paths = docker.imageId(image).isEmpty()
                    ? List.of()
                    : docker.inspectImage(image).at("/Config/Volumes").propertyNames().stream()
                            .map(path -> "/" + ContainerRoots.plain(path))
                            .sorted()
                            .toList();
            if (volumesOfImages.size() >= MAX_KNOWN_IMAGES) {
                volumesOfImages.clear();
            }
            volumesOfImages.put(image, paths);
        }
        return paths;
    }

    private boolean isFresh(DockerConnection docker, String instance) throws IOException {
        return declared.of(instance).isEmpty()
                && DeclaredVolumes.hasNeverRun(docker.inspect(instance))
                && docker.imageId(roots.image(instance)).isEmpty();
    }

    /**
     * See {@link InstanceEngine#movableBytes}. A container that has run counts with all of its own files, and at least
     * one byte.
     */
    OptionalLong movableBytes(DockerConnection docker, String instance) throws IOException {
        if (!HostPrograms.isRoot() || programs.find("mkfs.xfs").isEmpty()) {
            return OptionalLong.empty();
        }
        if (isFresh(docker, instance)) {
            return OptionalLong.of(0);
        }
        long bytes = Math.max(1, roots.usage().ownBytes(instance));
        return DiskReserve.hasRoom(storage.directory(), bytes) ? OptionalLong.of(bytes) : OptionalLong.empty();
    }

    /** Fills the new volumes of a container that is about to start. */
    void fillVolumes(DockerConnection docker, InstanceItem instance) throws IOException {
        if (instance.getVolumesCount() > 0) {
            filler.fill(
                    instance,
                    imageVolumes(
                            docker,
                            docker.inspect(instance.getId()).required("Image").asString()),
                    scratch(instance.getId(), ScratchFile.NEW_VOLUME));
        }
    }

    /** A rebuild has three more copies of the files at once: the archive, the engine's copy of it, and the image. */
    void requireRoomToRebuild(String instance) throws InstanceException {
        long bytes = 3 * roots.usage().copiedBytes(instance);
        if (!DiskReserve.hasRoom(storage.directory(), bytes)) {
            throw new InstanceException(
                    "New settings need a copy of the container's files, and its worker lacks the %d MB for that. Free space there, or undo the change."
                            .formatted(bytes / 1_000_000));
        }
    }

    /**
     * Secures the data of a stopped container, so that it can be deleted and created with other settings.
     *
     * @param dropsDisk whether the file system with its own files and the engine's volumes must go
     * @return whether the engine's volumes and that file system are handed to the next container
     */
    boolean secure(InstanceItem next, boolean dropsDisk) throws InstanceException {
        String id = next.getId();
        InstanceItem created = applied.of(next);
        DockerConnection access = roots.access();
        if (access.call("to inspect the container", docker -> isFresh(docker, id))) {
            return false;
        }
        JsonNode container = access.call("to inspect the container", docker -> docker.inspect(id));
        List<String> inEngine = enginePaths(container);
        boolean single = next.getService().isEmpty();
        boolean sameRoot = AppliedSettings.hasSameRoot(created, next);
        boolean moves = inEngine.stream()
                .anyMatch(path -> next.getVolumesList().stream()
                        .anyMatch(volume -> VolumeMount.isWithin(volume.getPath(), path)));
        boolean handsOver = !sameRoot || moves || !(single || dropsDisk);
        List<String> leftOut = access.call("to move the container's data", docker -> {
            filler.moveDeclared(created);
            if (handsOver) {
                declared.keep(docker, id);
            }
            return single ? outdatedPaths(docker, container, created, next) : List.<String>of();
        });
        if (!sameRoot && !AppliedSettings.rootOf(created).equals(AppliedSettings.rootOf(next))) {
            kept.saveReplaced(created);
        } else if (sameRoot && (single || !(handsOver || inEngine.isEmpty()))) {
            saveRoot(
                    id,
                    Stream.concat(leftOut.stream(), inEngine.stream().filter(_ -> handsOver))
                            .toList());
            kept.discard(next);
        }
        return handsOver;
    }

    /**
     * Returns the directories of the root that hold only old copies: what has just moved, and what was below a volume
     * at a VOLUME.
     */
    private List<String> outdatedPaths(
            DockerConnection docker, JsonNode container, InstanceItem created, InstanceItem next) throws IOException {
        List<String> imageVolumes =
                imageVolumes(docker, container.required("Image").asString());
        return Stream.concat(
                        filler.moveFromRoot(created, next, scratch(next.getId(), ScratchFile.NEW_VOLUME)).stream(),
                        created.getVolumesList().stream()
                                .map(VolumeItem::getPath)
                                .filter(path -> imageVolumes.contains(path)
                                        && next.getVolumesList().stream()
                                                .noneMatch(volume ->
                                                        volume.getPath().equals(path))))
                .toList();
    }

    /** The root image exists before the container is deleted, so a crash loses nothing. */
    private void saveRoot(String id, List<String> leftOut) throws InstanceException {
        requireRoomToRebuild(id);
        Path file = scratch(id, ScratchFile.ROOT);
        try {
            roots.export(id, file, leftOut);
            roots.load(id, file, roots.configuration(id));
        } finally {
            SecretFile.delete(file);
        }
    }
}
