package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/**
 * What is left of a file system, from statvfs(3). Java itself knows nothing of inodes.
 *
 * @param usableBytes without the blocks that are reserved for root
 * @param freeBytes with them
 * @param freeInodes a very large number where inodes have no limit, as on btrfs
 */
public record FileSystemRoom(long totalBytes, long usableBytes, long freeBytes, long freeInodes) {

    /** Measures the file system of an existing path. */
    public static FileSystemRoom of(Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(ValueLayout.JAVA_LONG, 16);
            new LibraryCalls(arena)
                    .call("statvfs", arena.allocateFrom(path.toString()).address(), result.address());
            // f_bsize, f_frsize, f_blocks, f_bfree, f_bavail, f_files, f_ffree
            long[] fields = result.toArray(ValueLayout.JAVA_LONG);
            return new FileSystemRoom(
                    fields[1] * fields[2],
                    fields[1] * fields[4],
                    fields[1] * fields[3],
                    fields[5] == 0 ? Integer.MAX_VALUE : fields[6]);
        }
    }
}
