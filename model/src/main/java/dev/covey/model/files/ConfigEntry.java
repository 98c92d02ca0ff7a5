package dev.covey.model.files;

import dev.covey.model.StoredAt;
import java.time.Instant;

/**
 * One version of a configuration file or directory, without its content.
 *
 * @param digest SHA-256 of the content, hexadecimal; empty unless the entry is a file.
 * @param version Number of the change that wrote this entry. All files share one sequence.
 */
@StoredAt("files/entry/")
public record ConfigEntry(
        String path, EntryType type, int sizeBytes, String digest, Attributes attributes, long version, Author author) {
    /** The maximum size of one file. */
    public static final int MAX_FILE_BYTES = 1 << 20;

    /** The maximum size of all files together. */
    public static final long MAX_TOTAL_BYTES = 128L << 20;

    /** The maximum number of files and directories. */
    public static final int MAX_ENTRIES = 10_000;

    /** What a path holds. Deleted entries appear only in histories. */
    public enum EntryType {
        FILE,
        DIRECTORY,
        DELETED
    }

    /** A user or group. It is stored by name because numeric ids differ between machines. */
    public enum Account {
        ROOT,
        COVEY
    }

    /**
     * The POSIX attributes of an entry.
     *
     * @param mode Permission bits, at most octal 777.
     */
    public record Attributes(int mode, Account owner, Account group, Instant modifiedAt) {}

    /**
     * Who made a change, and when.
     *
     * @param actor An administrator, a token, or a local user as USER@NODE.
     * @param source The node's name, or the address of a remote API client.
     */
    public record Author(String actor, String source, Instant at) {}

    /** Returns whether this is a regular file. */
    public boolean hasContent() {
        return type == EntryType.FILE;
    }
}
