package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.FileSystemRoom;
import java.io.IOException;
import java.nio.file.Path;

/** The inodes that images leave free, as they leave a {@link dev.covey.runtime.blob.DiskReserve} of bytes. */
final class InodeReserve {
    /** Twice the number at which the agent stops a container. */
    private static final long INODES = 10_000;

    private InodeReserve() {}

    /** Returns whether the disk of a path keeps its reserve after so many more files; true if that is unknown. */
    static boolean hasRoom(Path path, long moreFiles) {
        try {
            return FileSystemRoom.of(path).freeInodes() - INODES >= moreFiles;
        } catch (IOException e) {
            return true;
        }
    }

    /** Throws {@link #exceeded} unless the disk {@link #hasRoom}. */
    static void require(Path path, long moreFiles) throws IOException {
        if (!hasRoom(path, moreFiles)) {
            throw exceeded();
        }
    }

    /** Returns the refusal. Its message continues a sentence. */
    static IOException exceeded() {
        return new IOException("it has too many files for the disk, of which %d inodes stay free for the node itself"
                .formatted(INODES));
    }
}
