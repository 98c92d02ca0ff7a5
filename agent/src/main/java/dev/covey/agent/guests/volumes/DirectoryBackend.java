package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.FileStatus;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.disk.DurableFiles;
import dev.covey.wire.v1.Content;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps each copy as a sparse file. Snapshots are reflinks where the file system has them (Btrfs, XFS, NFS 4.2 on one
 * of those), and full copies elsewhere.
 */
final class DirectoryBackend implements VolumeBackend {

    private static final String UNFINISHED = ".new";

    private final Path directory;
    private final boolean btrfs;
    private final String node;
    private final HostPrograms programs;
    private volatile Optional<Boolean> reflinks = Optional.empty();

    /**
     * Uses a directory that only {@link #inspect} creates, so that a file system that is not mounted is an error and
     * not an empty pool.
     *
     * @param btrfs whether the directory must be on Btrfs
     */
    DirectoryBackend(Path directory, boolean btrfs, String node, HostPrograms programs) {
        this.directory = directory;
        this.btrfs = btrfs;
        this.node = node;
        this.programs = programs.forStorage();
    }

    @Override
    public void inspect(boolean create) throws IOException {
        Path parent = Objects.requireNonNull(directory.getParent());
        if (!Files.isDirectory(parent)) {
            throw new IOException("There is no directory %s.".formatted(parent));
        }
        if (btrfs
                && !programs.output("stat", "--file-system", "--format=%T", parent.toString())
                        .equals("btrfs")) {
            throw new IOException("%s is not on a Btrfs file system.".formatted(parent));
        }
        if (create && !Files.isDirectory(directory)) {
            DurableFiles.createPrivateDirectories(directory);
        }
        requirePool();
        if (!Files.isWritable(directory)) {
            throw new IOException("%s is read-only.".formatted(directory));
        }
    }

    private void requirePool() throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new IOException(
                    "The pool's directory %s is missing. Check that its file system is mounted.".formatted(directory));
        }
    }

    @Override
    public boolean exists(String copy) throws IOException {
        requirePool();
        return Files.exists(path(copy));
    }

    @Override
    public DiskSpace space() {
        return DiskSpace.of(directory);
    }

    @Override
    public long usedBytes(String copy) throws IOException {
        return FileStatus.of(path(copy)).allocatedBytes();
    }

    @Override
    public Path path(String copy) {
        return directory.resolve(copy);
    }

    @Override
    public void create(String copy, long bytes, Content content) throws IOException {
        Path unfinished = directory.resolve(copy + "." + node + UNFINISHED);
        try {
            Files.deleteIfExists(unfinished);
            DiskFiles.extend(unfinished, bytes);
            content.writeTo(unfinished);
            DurableFiles.move(unfinished, path(copy));
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    @Override
    public void grow(String copy, long bytes) throws IOException {
        if (Files.size(path(copy)) < bytes) {
            DiskFiles.extend(path(copy), bytes);
        }
    }

    @Override
    public synchronized boolean hasInstantSnapshots() throws IOException {
        if (reflinks.isEmpty()) {
            Path original = directory.resolve("probe." + node);
            Path clone = directory.resolve("probe." + node + UNFINISHED);
            try {
                Files.writeString(original, "reflink probe");
                reflinks =
                        Optional.of(programs.tryRun("cp", "--reflink=always", original.toString(), clone.toString()));
            } finally {
                Files.deleteIfExists(original);
                Files.deleteIfExists(clone);
            }
        }
        return reflinks.orElseThrow();
    }

    @Override
    public void snapshot(String copy, String id) throws IOException {
        programs.output(
                "cp",
                "--reflink=always",
                path(copy).toString(),
                snapshotPath(copy, id).toString());
        DurableFiles.syncParent(snapshotPath(copy, id));
    }

    @Override
    public Path snapshotPath(String copy, String id) {
        return directory.resolve(copy + "@" + id);
    }

    @Override
    public List<String> snapshots(String copy) throws IOException {
        return named(copy + "@").stream()
                .map(name -> name.substring(copy.length() + 1))
                .toList();
    }

    @Override
    public void deleteSnapshot(String copy, String id) throws IOException {
        DurableFiles.delete(snapshotPath(copy, id));
    }

    @Override
    public void delete(String copy) throws IOException {
        for (String name : Stream.concat(named(copy + "@").stream(), named(copy + ".").stream())
                .toList()) {
            DurableFiles.delete(directory.resolve(name));
        }
        DurableFiles.delete(path(copy));
    }

    private List<String> named(String prefix) throws IOException {
        requirePool();
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith(prefix))
                    .sorted()
                    .toList();
        }
    }
}
