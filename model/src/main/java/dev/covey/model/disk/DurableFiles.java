package dev.covey.model.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes, renames and deletes files durably. Each method returns once its change is on the disk, directory entries
 * included. Thread-safe; blocks on disk I/O. Two processes must not write the same file at once.
 */
public final class DurableFiles {

    /** Produces a file's content. It must not close the stream. */
    @FunctionalInterface
    public interface Content {
        /** Writes the whole content. If it throws, the file stays as it was. */
        void writeTo(OutputStream out) throws IOException;
    }

    private static final String OWNER_FILE = "rw-------";

    /** The files that are being replaced. A stuck file system blocks only its own writers. */
    private static final Set<Path> WRITING = new HashSet<>();

    private DurableFiles() {}

    /** Atomically replaces a file, with mode 0600. */
    public static void write(Path file, byte[] content) throws IOException {
        write(file, out -> out.write(content));
    }

    /** Atomically replaces a file, with mode 0600. */
    public static void write(Path file, Content content) throws IOException {
        replace(file.toAbsolutePath(), OWNER_FILE, content);
    }

    /**
     * Atomically replaces a file with a text in UTF-8.
     *
     * @param mode such as {@code rw-r--r--}; the umask does not apply
     */
    public static void write(Path file, String text, String mode) throws IOException {
        replace(file.toAbsolutePath(), mode, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Atomically replaces {@code to} with a copy of {@code from}, with mode 0600. */
    public static void copy(Path from, Path to) throws IOException {
        write(to, out -> Files.copy(from, out));
    }

    private static void replace(Path file, String mode, Content content) throws IOException {
        Path next = temporary(file);
        acquire(file);
        try {
            Files.deleteIfExists(next);
            try (FileChannel channel = FileChannel.open(
                    next, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), permissions(OWNER_FILE))) {
                OutputStream out = new BufferedOutputStream(Channels.newOutputStream(channel));
                content.writeTo(out);
                out.flush();
                if (!mode.equals(OWNER_FILE)) {
                    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString(mode));
                }
                channel.force(true);
            }
            rename(next, file);
        } finally {
            boolean _ = next.toFile().delete();
            release(file);
        }
    }

    /** Deletes what an interrupted write of this file has left. The next write does that, too. */
    public static void discardUnfinished(Path file) throws IOException {
        Files.deleteIfExists(temporary(file));
    }

    /** The name is fixed, so a crash leaves at most one stale file for the next write to remove. */
    private static Path temporary(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    private static void acquire(Path file) throws InterruptedIOException {
        synchronized (WRITING) {
            try {
                while (!WRITING.add(file)) {
                    WRITING.wait();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted before writing " + file);
            }
        }
    }

    private static void release(Path file) {
        synchronized (WRITING) {
            WRITING.remove(file);
            WRITING.notifyAll();
        }
    }

    /**
     * Atomically renames a file or directory within a file system, replacing a file at {@code to}. A regular file's
     * content is synced first; for a directory's, call {@link #syncTree}.
     */
    public static Path move(Path from, Path to) throws IOException {
        if (Files.isRegularFile(from, NOFOLLOW_LINKS)) {
            sync(from);
        }
        rename(from, to);
        return to;
    }

    private static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        syncParent(to);
        if (!parent(from).equals(parent(to))) {
            syncParent(from);
        }
    }

    /** Atomically creates or redirects a symlink. */
    public static void symlink(Path link, Path target) throws IOException {
        Path next = temporary(link);
        Files.deleteIfExists(next);
        rename(Files.createSymbolicLink(next, target), link);
    }

    /** Gives a file that is already on the disk a second name. */
    public static void hardLink(Path link, Path existing) throws IOException {
        syncParent(Files.createLink(link, existing));
    }

    /** Creates a directory and its missing parents, with the modes that the umask leaves. */
    public static Path createDirectories(Path directory) throws IOException {
        return create(directory, "rwxrwxrwx");
    }

    /** Creates a directory and its missing parents with mode 0700. Existing ones keep theirs. */
    public static Path createPrivateDirectories(Path directory) throws IOException {
        return create(directory, "rwx------");
    }

    private static Path create(Path directory, String mode) throws IOException {
        if (!Files.isDirectory(directory)) {
            create(parent(directory), mode);
            try {
                Files.createDirectory(directory, permissions(mode));
            } catch (FileAlreadyExistsException e) {
                if (!Files.isDirectory(directory)) {
                    throw e;
                }
            }
            syncParent(directory);
        }
        return directory;
    }

    /** Deletes a file, symlink or empty directory, and returns whether it existed. */
    public static boolean delete(Path file) throws IOException {
        boolean existed = Files.deleteIfExists(file);
        if (existed) {
            syncParent(file);
        }
        return existed;
    }

    /** Deletes a directory with its content, if it exists. Not atomic; does not follow symlinks. */
    public static void deleteTree(Path top) throws IOException {
        if (Files.exists(top, NOFOLLOW_LINKS)) {
            for (Path path : childrenFirst(top)) {
                Files.deleteIfExists(path);
            }
            syncParent(top);
        }
    }

    /** Syncs a directory tree that another program wrote, and its entry in its parent. */
    public static void syncTree(Path top) throws IOException {
        for (Path path : childrenFirst(top)) {
            if (Files.isRegularFile(path, NOFOLLOW_LINKS) || Files.isDirectory(path, NOFOLLOW_LINKS)) {
                sync(path);
            }
        }
        syncParent(top);
    }

    private static List<Path> childrenFirst(Path top) throws IOException {
        try (Stream<Path> tree = Files.walk(top)) {
            return tree.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /** Syncs a file, block device or directory, but not its entry in its parent. */
    public static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /** Makes the creation, renaming or deletion of a file durable. */
    public static void syncParent(Path file) throws IOException {
        try {
            sync(parent(file));
        } catch (IOException e) {
            // As in PostgreSQL: a directory may be unreadable, and some network file systems
            // cannot sync one (EINVAL).
            if (!(e instanceof AccessDeniedException) && !"Invalid argument".equals(e.getMessage())) {
                throw e;
            }
        }
    }

    private static Path parent(Path file) {
        Path absolute = file.toAbsolutePath();
        return Objects.requireNonNullElse(absolute.getParent(), absolute);
    }

    private static FileAttribute<?> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
