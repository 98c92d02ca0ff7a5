package dev.covey.master.cluster.backups;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores backups in a local or mounted directory. Only their owner can access the files.
 *
 * @param mountPoint where a file system must be mounted, if the directory is below it
 */
public record DirectoryTarget(Path directory, Optional<String> mountPoint) implements BackupTarget {

    private static final int MOST = 10_000;

    /** A directory of whose disk nothing is known. */
    public DirectoryTarget(Path directory) {
        this(directory, Optional.empty());
    }

    private MountTable checkedMounts() throws IOException {
        MountTable mounts = MountTable.read();
        mounts.requireMounted(directory.toFile().getCanonicalFile().toPath(), mountPoint);
        return mounts;
    }

    @Override
    public List<Stored> list() throws IOException {
        var _ = checkedMounts();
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
    public void requireUsable() throws IOException {
        MountTable mounts = checkedMounts();
        DurableFiles.createPrivateDirectories(directory);
        requireLasting(directory.toRealPath(), mounts.mounted());
    }

    @Override
    public void put(String name, Path file) throws IOException {
        requireUsable();
        DurableFiles.copy(file, directory.resolve(name));
    }

    /**
     * Refuses the cluster's own file system, and the private /tmp that systemd gives the service. The mounts are lines
     * of proc_pid_mountinfo(5).
     */
    static void requireLasting(Path directory, List<String> mounts) throws IOException {
        for (String mount : mounts) {
            String[] fields = mount.split(" ", -1);
            boolean endsWithCovey = fields[3].contains("/systemd-private-") || mount.contains(" - fuse.covey ");
            if (endsWithCovey && directory.startsWith(fields[4])) {
                throw new IOException(
                        "files in %s disappear when Covey stops. Choose another directory".formatted(fields[4]));
            }
        }
    }

    @Override
    public void get(String name, Path into) throws IOException {
        DurableFiles.copy(directory.resolve(name), into);
    }

    @Override
    public void delete(String name) throws IOException {
        DurableFiles.delete(directory.resolve(name));
    }

    @Override
    public String toString() {
        return directory.toString();
    }
}
