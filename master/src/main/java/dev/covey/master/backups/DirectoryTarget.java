package dev.covey.master.backups;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Stores backups in a local or mounted directory. Files are for their owner only. */
public record DirectoryTarget(Path directory) implements BackupTarget {

    private static final int MOST = 10_000;
    private static final FileAttribute<?> OWNER_FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final FileAttribute<?> OWNER_DIRECTORY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    @Override
    public List<Stored> list() throws IOException {
        List<Stored> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.limit(MOST).toList()) {
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
                    all.add(new Stored(String.valueOf(file.getFileName()), Files.size(file)));
                }
            }
        }
        return all;
    }

    @Override
    public void put(String name, Path file) throws IOException {
        Files.createDirectories(directory, OWNER_DIRECTORY);
        requireLasting(
                directory.toRealPath(),
                Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1));
        Path partial = directory.resolve("." + name + ".partial");
        try {
            copy(file, partial);
            Files.move(partial, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(partial);
            throw e;
        }
        // A rename is durable only after the directory is synced.
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /**
     * Refuses the cluster's own file system, and the private /tmp that systemd gives the service.
     * The mounts are lines of proc_pid_mountinfo(5).
     */
    static void requireLasting(Path directory, List<String> mounts) throws IOException {
        for (String mount : mounts) {
            String[] fields = mount.split(" ", -1);
            boolean endsWithCovey =
                    fields[3].contains("/systemd-private-") || mount.contains(" - fuse.covey ");
            if (endsWithCovey && directory.startsWith(fields[4])) {
                throw new IOException(
                        "files in %s disappear when Covey stops. Choose another directory"
                                .formatted(fields[4]));
            }
        }
    }

    private static void copy(Path file, Path partial) throws IOException {
        Files.deleteIfExists(partial);
        try (InputStream in = Files.newInputStream(file);
                FileChannel channel =
                        FileChannel.open(
                                partial,
                                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                                OWNER_FILE)) {
            long _ = in.transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        }
    }

    @Override
    public void get(String name, Path into) throws IOException {
        try (InputStream in = Files.newInputStream(directory.resolve(name));
                OutputStream out = Files.newOutputStream(into)) {
            long _ = in.transferTo(out);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
