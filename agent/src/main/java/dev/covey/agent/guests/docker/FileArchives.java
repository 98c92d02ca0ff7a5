package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.ContainerIds;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.disk.DurableFiles;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.FilesItem;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Keeps the archives of containers' files on their worker. An archive is either mounted read-only, or is the first
 * content of a volume. Archives are hostile input. Thread-safe for different instances; methods block.
 */
record FileArchives(DockerEngine.Storage storage, HostPrograms programs) {

    private static final int MAX_ENTRIES = 1_000_000;
    private static final int PERMISSION_BITS = 01777;
    private static final int OTHERS_READ = 04;

    /** Returns whether an archive must be fetched before the container starts. */
    boolean isIncomplete(InstanceItem instance) throws IOException {
        return !missing(instance).isEmpty();
    }

    /** Stores the archives that have arrived. Returns false while some are still being downloaded. */
    boolean load(InstanceItem instance, ImageFetcher fetcher) throws IOException, InstanceException {
        for (FilesItem files : missing(instance)) {
            Optional<Path> archive = fetcher.get(
                    files.getArchive().getDigest(), files.getArchive().getLength());
            if (archive.isPresent()) {
                store(instance, files, archive.get());
            }
        }
        return !isIncomplete(instance);
    }

    private List<FilesItem> missing(InstanceItem instance) throws IOException {
        List<FilesItem> missing = new ArrayList<>();
        for (FilesItem files : instance.getFilesList()) {
            Optional<VolumeItem> volume = volumeAt(instance, files);
            boolean needed = volume.isEmpty()
                    || (storage.volumes().isReady(volume.get())
                            && storage.mounts().isNew(volume.get()));
            if (needed && !Files.exists(proof(instance, files))) {
                missing.add(files);
            }
        }
        return missing;
    }

    private void store(InstanceItem instance, FilesItem files, Path archive) throws IOException {
        boolean fills = volumeAt(instance, files).isPresent();
        Path checked =
                DurableFiles.createPrivateDirectories(of(instance.getId())).resolve("part");
        try {
            DiskReserve.require(storage.directory(), 2 * Files.size(archive));
            copyChecked(archive, checked, files.getEntry(), fills);
            if (fills) {
                DurableFiles.move(checked, proof(instance, files));
                return;
            }
            Path content = content(instance, files);
            if (Files.exists(content)) {
                DurableFiles.deleteTree(content);
            }
            String directory = DurableFiles.createDirectories(content).toString();
            // Web servers derive an ETag from a file's time and size, so each version's files must be new.
            programs.forStorage()
                    .output("tar", "--numeric-owner", "--touch", "-C", directory, "-xpf", checked.toString());
            programs.forStorage().output("sync", "--file-system", directory);
            SecretFile.write(proof(instance, files), new byte[0]);
        } finally {
            SecretFile.delete(checked);
        }
    }

    /**
     * Copies an archive whose entries are all files, directories and symlinks below its own root. Each entry must come
     * after its directory, so none is written through a symlink.
     *
     * @param mounted the entry that must be a regular file; empty for none
     * @param keepsModes false to let every user read the directories, and the files that are not private
     */
    static void copyChecked(Path archive, Path copy, String mounted, boolean keepsModes) throws IOException {
        Map<String, Byte> types = new HashMap<>();
        try (var from = new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(archive)));
                TarArchiveOutputStream to = ContainerRoots.createTar(copy)) {
            for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
                String name =
                        ("./" + entry.getName()).replaceAll("/(\\./|/)+", "/").replaceFirst("/\\.?$", "");
                byte type = entry.getLinkFlag();
                boolean plain = type == TarConstants.LF_DIR
                        || (!name.equals(".") && (type == TarConstants.LF_NORMAL || type == TarConstants.LF_SYMLINK));
                String parent = name.substring(0, Math.max(1, name.lastIndexOf('/')));
                if (!plain
                        || entry.isSparse()
                        || name.endsWith("/..")
                        || !(parent.equals(".") || Objects.equals(types.get(parent), TarConstants.LF_DIR))
                        || types.put(name, type) != null
                        || types.size() > MAX_ENTRIES) {
                    throw new IOException("Its archive of files has the unusable entry '%.100s'.".formatted(name));
                }
                to.putArchiveEntry(header(name, entry, keepsModes));
                from.transferTo(to);
                to.closeArchiveEntry();
            }
        }
        if (!mounted.isEmpty() && !Objects.equals(types.get("./" + mounted), TarConstants.LF_NORMAL)) {
            throw new IOException("Its archive of files lacks the file '%s'.".formatted(mounted));
        }
    }

    /** A new header has none of the extended attributes that could override what was checked. */
    private static TarArchiveEntry header(String name, TarArchiveEntry given, boolean keepsModes) {
        boolean directory = given.getLinkFlag() == TarConstants.LF_DIR;
        var entry = new TarArchiveEntry(name + (directory ? "/" : ""), given.getLinkFlag());
        entry.setLinkName(given.getLinkName());
        entry.setSize(given.getLinkFlag() == TarConstants.LF_NORMAL ? given.getSize() : 0);
        entry.setModTime(given.getLastModifiedTime());
        boolean isPrivate = given.getLinkFlag() == TarConstants.LF_NORMAL && (given.getMode() & OTHERS_READ) == 0;
        entry.setMode(
                keepsModes || isPrivate
                        ? given.getMode() & PERMISSION_BITS
                        : directory || (given.getMode() & 0100) != 0 ? 0755 : 0644);
        entry.setUserId(given.getLongUserId() < ContainerIds.COUNT ? given.getLongUserId() : 0);
        entry.setGroupId(given.getLongGroupId() < ContainerIds.COUNT ? given.getLongGroupId() : 0);
        return entry;
    }

    /**
     * Returns the read-only mounts of a container that is about to be created, and deletes its earlier archives. After
     * a migration the container exists before its archives have arrived, so a placeholder stands in until its start.
     */
    List<String> binds(InstanceItem instance) throws IOException {
        for (String name :
                Objects.requireNonNullElse(of(instance.getId()).toFile().list(), new String[0])) {
            if (instance.getFilesList().stream()
                    .noneMatch(files -> name.startsWith(files.getArchive().getDigest()))) {
                // The proof goes first, so that a crash cannot leave it without its files.
                SecretFile.delete(of(instance.getId()).resolve(name + ".ready"));
                deleteIfPresent(of(instance.getId()).resolve(name));
            }
        }
        List<String> binds = new ArrayList<>();
        for (FilesItem files : instance.getFilesList()) {
            if (volumeAt(instance, files).isEmpty()) {
                DurableFiles.createPrivateDirectories(of(instance.getId()));
                Path source =
                        DurableFiles.createDirectories(content(instance, files)).resolve(files.getEntry());
                if (!Files.exists(source, LinkOption.NOFOLLOW_LINKS)) {
                    SecretFile.write(source, new byte[0]);
                }
                binds.add(source + ":" + files.getPath() + ":ro,nodev,nosuid,z");
            }
        }
        return binds;
    }

    /**
     * Gives a container's private files to the users that its archives name.
     *
     * @param firstId the worker's id for the container's root
     */
    void assignOwners(InstanceItem instance, long firstId) throws IOException {
        for (FilesItem files : instance.getFilesList()) {
            if (volumeAt(instance, files).isEmpty() && Files.exists(content(instance, files))) {
                try (Stream<Path> found =
                        Files.find(content(instance, files), Integer.MAX_VALUE, (_, about) -> about.isRegularFile())) {
                    for (Path file : found.toList()) {
                        assignOwner(file, firstId);
                    }
                }
            }
        }
    }

    private static void assignOwner(Path file, long firstId) throws IOException {
        if (((int) Files.getAttribute(file, "unix:mode") & OTHERS_READ) == 0) {
            for (String id : List.of("unix:uid", "unix:gid")) {
                Files.setAttribute(file, id, (int) (firstId + ContainerIds.inside((int) Files.getAttribute(file, id))));
            }
        }
    }

    /** Fills a new volume from the container's archive for its path. Returns false if there is no such archive. */
    boolean fill(InstanceItem instance, VolumeItem volume) throws IOException {
        for (FilesItem files : instance.getFilesList()) {
            if (files.getPath().equals(volume.getPath())) {
                if (!Files.exists(proof(instance, files))) {
                    throw new IOException(
                            "The first content of volume '%s' has not arrived yet.".formatted(volume.getName()));
                }
                storage.mounts().fill(volume, proof(instance, files));
                SecretFile.delete(proof(instance, files));
                return true;
            }
        }
        return false;
    }

    /** Deletes the files of a container, if it has any. */
    void delete(String instance) throws IOException {
        deleteIfPresent(of(instance));
    }

    private static void deleteIfPresent(Path path) throws IOException {
        if (Files.exists(path)) {
            DurableFiles.deleteTree(path);
        }
    }

    private static Optional<VolumeItem> volumeAt(InstanceItem instance, FilesItem files) {
        return instance.getVolumesList().stream()
                .filter(volume -> volume.getPath().equals(files.getPath()))
                .findFirst();
    }

    /** Returns the file that exists once an archive is stored: a mark, or for a volume the checked archive itself. */
    private Path proof(InstanceItem instance, FilesItem files) {
        return Path.of(content(instance, files) + (volumeAt(instance, files).isPresent() ? ".tar" : ".ready"));
    }

    /** Each entry has a directory of its own, because only that entry is known not to be a symlink. */
    private Path content(InstanceItem instance, FilesItem files) {
        return of(instance.getId()).resolve(files.getArchive().getDigest() + "-" + files.getEntry() + "-files");
    }

    private Path of(String instance) {
        return storage.directory().resolve(instance + ".files");
    }
}
