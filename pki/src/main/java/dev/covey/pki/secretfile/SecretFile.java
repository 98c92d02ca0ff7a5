package dev.covey.pki.secretfile;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.disk.DurableFiles;
import dev.covey.model.json.StoredJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes small files with mode 0600, through {@link DurableFiles}. I/O errors are thrown as
 * {@link Problem.Failed}.
 */
public final class SecretFile {

    private static final Set<PosixFilePermission> OWNER_FILE = PosixFilePermissions.fromString("rw-------");
    private static final Set<PosixFilePermission> OWNER_DIRECTORY = PosixFilePermissions.fromString("rwx------");

    private static final int MAX_JSON_BYTES = 64 << 20;

    private SecretFile() {}

    /** Replaces the file's content and returns when it is on the disk. */
    public static void write(Path file, byte[] content) {
        try {
            DurableFiles.write(file, content);
        } catch (IOException e) {
            throw failed("file_not_written", "write " + file, e);
        }
    }

    /** Replaces the file's content with a text in UTF-8. */
    public static void write(Path file, String text) {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Replaces the file's content with a stored record, and keeps what a later release has put into the file. */
    public static void writeJson(Path file, Object value) {
        byte[] content;
        try {
            content = StoredJson.replacing(bounded(file, MAX_JSON_BYTES), value);
        } catch (IOException nothingToKeep) {
            content = StoredJson.bytes(value);
        }
        write(file, content);
    }

    /**
     * Returns the file's content, or empty if it does not exist. Resets looser permissions to 0600 first.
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

    /** Like {@link #read}, for what {@link #writeJson} wrote. The problem of a damaged file names that file. */
    public static <T> Optional<T> readJson(Path file, int most, Class<T> type) {
        Optional<byte[]> content = read(file, most);
        try {
            return content.map(json -> StoredJson.read(json, type));
        } catch (ProblemException e) {
            throw new ProblemException(new Problem.Failed(
                    "file_not_read",
                    "%s is unreadable. %s".formatted(file, e.problem().message())));
        }
    }

    /** The file's content as UTF-8 text, or empty if there is no such file. */
    public static Optional<String> readText(Path file, int most) {
        return read(file, most).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Deletes the file if it is there. */
    public static void delete(Path file) {
        try {
            DurableFiles.delete(file);
        } catch (IOException e) {
            throw failed("file_not_deleted", "delete " + file, e);
        }
    }

    /** Creates the directory and its parents with mode 0700, or restricts an existing one to that mode. */
    public static void ensurePrivateDirectory(Path directory) {
        try {
            DurableFiles.createPrivateDirectories(directory);
            if (!OWNER_DIRECTORY.containsAll(Files.getPosixFilePermissions(directory))) {
                Files.setPosixFilePermissions(directory, OWNER_DIRECTORY);
            }
        } catch (IOException e) {
            throw failed("directory_not_made", "create the directory " + directory, e);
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
        return new ProblemException(new Problem.Failed(
                code, "Cannot %s: %s. Check the disk and the file ownership.".formatted(what, reason(cause))));
    }

    private static String reason(IOException cause) {
        String type = cause.getClass().getSimpleName();
        return cause.getMessage() == null ? type : type + " " + cause.getMessage();
    }
}
