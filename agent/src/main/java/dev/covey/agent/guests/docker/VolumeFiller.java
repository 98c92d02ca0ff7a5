package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.volumes.TarPipes;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a container's new volumes the files that they would otherwise hide, as Docker does. Data that a container has
 * written moves: its old copy is deleted once the volume has all of it. Until then the volume counts as new, so a power
 * cut repeats the copy. Blocks.
 */
record VolumeFiller(ContainerRoots roots, VolumeMounts mounts, DeclaredVolumes declared, FileArchives archives) {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFiller.class);

    /** A systemd unit that release 0.2 has installed forbids the agent to set these. */
    private static final int SET_ID_BITS = 06000;

    /**
     * Fills the new volumes of a stopped container that was created with them.
     *
     * @param imageVolumes the {@code VOLUME}s of its image
     * @param part a temporary file
     */
    void fill(InstanceItem instance, List<String> imageVolumes, Path part) throws IOException {
        List<VolumeItem> used = new ArrayList<>();
        for (VolumeItem volume : instance.getVolumesList()) {
            if (imageVolumes.contains(volume.getPath()) && !mounts.isNew(volume)) {
                used.add(volume);
            }
        }
        moveDeclared(instance);
        for (VolumeItem volume : instance.getVolumesList()) {
            if (mounts.isNew(volume) && !archives.fill(instance, volume)) {
                Optional<VolumeItem> above = enclosing(used, volume);
                if (above.isPresent()) {
                    mounts.whileMounted(
                            List.of(above.get()),
                            () -> copy(
                                    mounts.mountPoint(above.get()).toString(),
                                    above.get().getPath(),
                                    volume));
                } else {
                    var _ = copyFromRoot(instance.getId(), volume, part);
                }
            }
        }
    }

    /** Moves the data of the engine's volumes into those that the container was created with at their paths. */
    void moveDeclared(InstanceItem created) throws IOException {
        String id = created.getId();
        for (VolumeItem volume : created.getVolumesList()) {
            var earlier = declared.covering(id, volume.getPath());
            if (earlier.isPresent() && mounts.isNew(volume) && !archives.fill(created, volume)) {
                declared.noteCopy(id, volume);
                copy(earlier.get().source(), earlier.get().path(), volume);
            }
        }
        for (DeclaredVolumes.EngineVolume earlier : declared.of(id)) {
            Optional<VolumeItem> successor = at(created, earlier.path());
            if (successor.isPresent()
                    && declared.copies(id).contains(successor.get().getId())
                    && !mounts.isNew(successor.get())) {
                declared.drop(roots.access(), id, earlier);
            }
        }
    }

    /** Returns the paths of the engine's volumes that {@link #moveDeclared} has yet to move. */
    List<String> pendingPaths(InstanceItem created) {
        return declared.of(created.getId()).stream()
                .map(DeclaredVolumes.EngineVolume::path)
                .filter(path ->
                        at(created, path).filter(volume -> !isFilled(volume)).isPresent())
                .toList();
    }

    private boolean isFilled(VolumeItem volume) {
        try {
            return !mounts.isNew(volume);
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Fills the volumes that a single container is about to get from its own files, and returns the paths of those that
     * it has filled.
     */
    List<String> moveFromRoot(InstanceItem created, InstanceItem next, Path part) throws IOException {
        List<String> moved = new ArrayList<>();
        for (VolumeItem volume : next.getVolumesList()) {
            boolean inRoot = declared.covering(next.getId(), volume.getPath()).isEmpty()
                    && enclosing(created.getVolumesList(), volume).isEmpty()
                    && at(created, volume.getPath()).isEmpty();
            if (inRoot && mounts.isNew(volume) && copyFromRoot(next.getId(), volume, part)) {
                moved.add(volume.getPath());
            }
        }
        return moved;
    }

    private static Optional<VolumeItem> at(InstanceItem instance, String path) {
        return instance.getVolumesList().stream()
                .filter(volume -> volume.getPath().equals(path))
                .findFirst();
    }

    private static Optional<VolumeItem> enclosing(List<VolumeItem> candidates, VolumeItem volume) {
        return candidates.stream()
                .filter(other -> volume.getPath().startsWith(other.getPath() + "/"))
                .max(Comparator.comparingInt(other -> other.getPath().length()));
    }

    /**
     * All of the source is read, because a container can have made any directory below it a symlink to the worker's
     * files.
     */
    private void copy(String source, String mountedAt, VolumeItem volume) throws IOException {
        mounts.fill(volume, archiveOf(mounts, source, volume.getPath().substring(mountedAt.length())));
    }

    /** Returns what archives a directory below a source, such as {@code /data}, or all of it for an empty one. */
    static TarPipes.ArchiveWriter archiveOf(VolumeMounts mounts, String source, String directory) {
        return out -> {
            try (TarArchiveOutputStream to = ContainerRoots.tarTo(out)) {
                mounts.tar().read(source, files -> copyDirectory(files, directory, to));
            }
        };
    }

    /**
     * Only an export has the right owners; see {@link ContainerRoots#export}. Returns whether there was anything to
     * copy.
     */
    private boolean copyFromRoot(String instance, VolumeItem volume, Path part) throws IOException {
        try {
            boolean matters;
            try (InputStream files = roots.openWith(instance, volume.getPath());
                    TarArchiveOutputStream to = ContainerRoots.createTar(part)) {
                matters = copyDirectory(files, volume.getPath(), to);
            }
            if (matters) {
                mounts.fill(volume, part);
            }
            return matters;
        } finally {
            SecretFile.delete(part);
        }
    }

    /**
     * Copies one directory of an archive as the root of another. Returns whether it has content, or another owner than
     * root.
     */
    private static boolean copyDirectory(InputStream archive, String directory, TarArchiveOutputStream to)
            throws IOException {
        TarArchiveInputStream from = new TarArchiveInputStream(new BufferedInputStream(archive));
        boolean matters = false;
        for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
            Optional<String> name = below(directory, entry.getName());
            Optional<String> target =
                    entry.isLink() ? below(directory, entry.getLinkName()) : Optional.of(entry.getLinkName());
            if (name.isPresent() && target.isEmpty()) {
                LOG.warn("a new volume lacks {}, which is a hard link to a file outside it", name.get());
            } else if (name.isPresent() && !entry.isBlockDevice() && !entry.isCharacterDevice()) {
                entry.setName(name.get());
                entry.setMode(entry.getMode() & ~SET_ID_BITS);
                entry.setLinkName(target.orElseThrow());
                UserNamespaces.restoreOwner(entry);
                to.putArchiveEntry(entry);
                from.transferTo(to);
                to.closeArchiveEntry();
                matters |= name.get().length() > "./".length() || entry.getLongUserId() != 0;
            }
        }
        return matters;
    }

    private static Optional<String> below(String directory, String name) {
        return Optional.of("/" + ContainerRoots.plain(name))
                .filter(path -> (path + "/").startsWith(directory + "/"))
                .map(path -> "." + path.substring(directory.length()));
    }
}
