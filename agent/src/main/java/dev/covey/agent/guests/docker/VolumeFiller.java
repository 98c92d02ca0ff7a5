package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives a container's new volumes the files that they would otherwise hide, as Docker does. Blocks. */
record VolumeFiller(
        ContainerRoots roots,
        VolumeMounts mounts,
        DeclaredVolumes declared,
        FileArchives archives,
        HostPrograms programs) {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeFiller.class);

    /** The agent's service may not set these (RestrictSUIDSGID). */
    private static final int SET_ID_BITS = 06000;

    /** Fills the new volumes of a stopped container, with the help of two temporary files. */
    void fill(InstanceItem instance, Path complete, Path part) throws IOException {
        for (VolumeItem volume : instance.getVolumesList()) {
            if (mounts.isNew(volume) && !archives.fill(instance, volume)) {
                try {
                    declared.noteCopy(instance.getId(), volume);
                    if (collect(instance.getId(), volume.getPath(), complete, part)) {
                        mounts.fill(volume, part);
                    }
                } finally {
                    SecretFile.delete(complete);
                    SecretFile.delete(part);
                }
            }
        }
    }

    /** Only an export has the right owners; see {@link ContainerRoots#export}. */
    private boolean collect(String instance, String path, Path complete, Path part) throws IOException {
        var earlier = declared.covering(instance, path);
        if (earlier.isPresent()) {
            programs.forStorage()
                    .output("tar", "--numeric-owner", "-C", earlier.get().source(), "-cf", complete.toString(), ".");
        }
        try (InputStream files = earlier.isPresent() ? Files.newInputStream(complete) : roots.openRoot(instance);
                TarArchiveOutputStream to = ContainerRoots.createTar(part)) {
            return copyDirectory(
                    files,
                    path.substring(earlier.map(kept -> kept.path().length()).orElse(0)),
                    to);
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
