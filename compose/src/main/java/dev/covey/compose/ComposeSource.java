package dev.covey.compose;

import java.nio.file.Path;
import java.util.Optional;

/** The files and the environment of a project. All paths are absolute and normalized. For one thread. */
public interface ComposeSource {

    /** What is at a path. */
    enum PathType {
        MISSING,
        FILE,
        EMPTY_DIRECTORY,
        DIRECTORY,
        /** Something that the project may not read, because it is outside the project's directory. */
        FORBIDDEN
    }

    /** What an archive is for. */
    enum ArchiveUse {
        /** It is mounted read-only. A single file is the entry {@link #ENTRY}. */
        MOUNT,
        /** It fills a volume, and so keeps the files' owners and modes. */
        SEED
    }

    /** The name of a single file in its archive. */
    String ENTRY = "file";

    /** Returns a variable of the user's environment. */
    Optional<String> variable(String name);

    /** Returns what is at a path, after following symlinks. */
    PathType typeOf(Path path);

    /** Who may read a file. */
    enum Readers {
        ALL,
        /** Only the owner of the project, whose id means nothing in a container. So every user there may. */
        AUTHOR,
        /** Only another user or group, such as a database's in its container. The file keeps its owner and mode. */
        ASSIGNED
    }

    /** Returns who may read a file. */
    default Readers readersOf(Path file) {
        return Readers.ALL;
    }

    /**
     * Returns the content of a file; empty if it is larger than {@code maxBytes} or is not text in UTF-8.
     *
     * @throws ComposeException if the file is missing or may not be read
     */
    Optional<String> text(Path file, int maxBytes);

    /**
     * Packs a file or a directory into a tar archive, and returns the archive's SHA-256 in hexadecimal. A missing path
     * stands for an empty directory.
     *
     * @throws ComposeException if it cannot be read
     */
    String archive(Path path, ArchiveUse use);

    /** Like {@link #archive(Path, ArchiveUse)}, for a single file with this content. */
    String archive(String text);

    /**
     * Returns whether the project of this name has the volume with this key on a worker already, so that it needs no
     * first content.
     */
    boolean hasVolume(String project, String key);

    /**
     * Returns whether an administrator has allowed a path on a worker, so that a mount of it means that worker's
     * folder.
     */
    default boolean isHostFolder(String project, Path path) {
        return false;
    }
}
