package dev.covey.pki.secretfile;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Atomically writes and reads small files with mode 0600. Readers see the old or the new content,
 * even after a power failure. Writes within a process are serialized; a directory lock must exclude
 * other processes. I/O errors are thrown as {@link Problem.Failed}.
 */
public final class SecretFile {

    private static final Set<PosixFilePermission> OWNER_FILE =
            PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_DIRECTORY =
            PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?> MODE_0600 =
            PosixFilePermissions.asFileAttribute(OWNER_FILE);

    private SecretFile() {}

    /** Replaces the file's content and returns when it is on the disk. */
    public static void write(Path file, byte[] content) {
        try {
            replace(file.toAbsolutePath(), content);
        } catch (IOException e) {
            throw failed("file_not_written", "write " + file, e);
        }
    }

    /** Replaces the file's content with a text in UTF-8. */
    public static void write(Path file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns the file's content, or empty if it does not exist. Resets looser permissions to 0600
     * first.
     *
     * @param most maximum size in bytes
     */
    public static Optional<byte[]> read(Path file, int most) {
        try {
            Set<PosixFilePermission> now = Files.getPosixFilePermissions(file);
            if (!OWNER_FILE.containsAll(now)) {
                Files.setPosixFilePermissions(file, OWNER_FILE);
            }
            return Optional.of(bounded(file, most));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failed("file_not_read", "read " + file, e);
        }
    }

    /** The file's content as UTF-8 text, or empty if there is no such file. */
    public static Optional<String> readText(Path file, int most) {
        return read(file, most).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Deletes the file if it is there. */
    public static void delete(Path file) {
        try {
            if (Files.deleteIfExists(file)) {
                sync(parent(file.toAbsolutePath()));
            }
        } catch (IOException e) {
            throw failed("file_not_deleted", "delete " + file, e);
        }
    }

    /**
     * Creates the directory and its parents with mode 0700, or restricts an existing one to that
     * mode.
     */
    public static void ensurePrivateDirectory(Path directory) {
        try {
            if (!Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectories(
                        directory, PosixFilePermissions.asFileAttribute(OWNER_DIRECTORY));
            }
            if (!OWNER_DIRECTORY.containsAll(Files.getPosixFilePermissions(directory))) {
                Files.setPosixFilePermissions(directory, OWNER_DIRECTORY);
            }
        } catch (IOException e) {
            throw failed("directory_not_made", "create the directory " + directory, e);
        }
    }

    // Synchronized because writers share the temporary file name. The name is fixed so that a
    // crash leaves at most one stale file, which the next write removes.
    private static synchronized void replace(Path file, byte[] content) throws IOException {
        Path next = file.resolveSibling("." + file.getFileName() + ".new");
        Files.deleteIfExists(next);
        try (FileChannel channel =
                FileChannel.open(
                        next,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        MODE_0600)) {
            ByteBuffer rest = ByteBuffer.wrap(content);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        sync(parent(file));
    }

    private static Path parent(Path file) {
        Path parent = file.getParent();
        return parent == null ? file : parent;
    }

    // A rename is durable only after the directory is synced.
    private static void sync(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static byte[] bounded(Path file, int most) throws IOException {
        try (var in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(most + 1);
            if (content.length > most) {
                Arrays.fill(content, (byte) 0);
                throw new IOException("it is larger than " + most + " bytes");
            }
            return content;
        }
    }

    private static ProblemException failed(String code, String what, IOException cause) {
        return new ProblemException(
                new Problem.Failed(
                        code,
                        "Expected to %s, but it failed: %s. Check the disk and the file ownership."
                                .formatted(what, reason(cause))));
    }

    private static String reason(IOException cause) {
        String type = cause.getClass().getSimpleName();
        return cause.getMessage() == null ? type : type + " " + cause.getMessage();
    }
}
