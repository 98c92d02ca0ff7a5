package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/**
 * What statx(2) knows of a file and Java does not.
 *
 * @param allocatedBytes what it takes on its disk
 * @param device the file system that holds it, as MAJOR:MINOR
 */
public record FileStatus(long allocatedBytes, String device) {
    private static final int WORKING_DIRECTORY = -100;
    private static final int STATX_BLOCKS = 0x400;
    private static final int STRUCT_BYTES = 256;
    private static final int BLOCKS_OFFSET = 48;
    private static final int DEVICE_OFFSET = 136;

    /** Examines an existing path. */
    public static FileStatus of(Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(STRUCT_BYTES, Long.BYTES);
            long name = arena.allocateFrom(path.toString()).address();
            new LibraryCalls(arena).call("statx", WORKING_DIRECTORY, name, 0, STATX_BLOCKS, result.address());
            return new FileStatus(
                    512 * result.get(ValueLayout.JAVA_LONG, BLOCKS_OFFSET),
                    result.get(ValueLayout.JAVA_INT, DEVICE_OFFSET) + ":"
                            + result.get(ValueLayout.JAVA_INT, DEVICE_OFFSET + 4));
        }
    }
}
