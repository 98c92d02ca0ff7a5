package dev.covey.store.etcd;

import dev.covey.model.disk.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * The on-disk layout of one database member: etcd's data, sockets and log. Thread-safe; failures are
 * {@link UncheckedIOException}s.
 */
public record StoreDirectory(Path root) {

    /** Returns etcd's data directory. */
    public Path data() {
        return root.resolve("etcd");
    }

    /** Returns etcd's working directory, which holds all Unix sockets. */
    public Path sockets() {
        return root.resolve("sockets");
    }

    /** Returns the file that takes etcd's output. */
    public Path log() {
        return root.resolve("etcd.log");
    }

    /** Returns whether etcd has initialised its data directory. */
    public boolean hasData() {
        return Files.isDirectory(data().resolve("member/wal"));
    }

    /** Returns the data directory from before this node was last admitted; it may not exist. */
    public Path previous() {
        return root.resolve("etcd.previous");
    }

    /** Makes room for a new copy of the database, and keeps the last one for an operator. */
    public void moveDataToBackup() {
        if (!hasData()) {
            deleteTree(data());
            return;
        }
        deleteTree(previous());
        try {
            DurableFiles.move(data(), previous());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a data directory, which no process may be using, to {@link #data}. */
    public void copyDataFrom(Path source) {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, data().resolve(source.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Deletes a directory with its content, if it exists. */
    public static void deleteTree(Path top) {
        try {
            DurableFiles.deleteTree(top);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
