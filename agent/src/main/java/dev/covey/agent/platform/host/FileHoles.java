package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;

/** Finds the holes of a sparse file with {@code SEEK_DATA} and {@code SEEK_HOLE} of lseek(2), which the JDK lacks. */
public final class FileHoles {
    private static final int READ_ONLY_CLOSE_ON_EXEC = 0x80000;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;

    /** There is no data after the offset. */
    private static final int ENXIO = 6;

    private FileHoles() {}

    /**
     * Returns the numbers of the blocks that lie entirely in holes now. Those read as zeros, but other blocks may too.
     * A block device has no holes, and neither has a file whose file system does not report them.
     *
     * @param blockBytes the size of a block; the file must have fewer than 2^31 of them
     */
    public static BitSet of(Path file, int blockBytes) throws IOException {
        BitSet holes = new BitSet();
        if (!Files.isRegularFile(file)) {
            return holes;
        }
        long size = Files.size(file);
        holes.set(0, Math.toIntExact(Math.ceilDiv(size, blockBytes)));
        try (Arena arena = Arena.ofConfined()) {
            LibraryCalls library = new LibraryCalls(arena);
            long name = arena.allocateFrom(file.toString()).address();
            long descriptor = library.call("open", name, READ_ONLY_CLOSE_ON_EXEC, 0);
            try {
                long data = nextData(library, descriptor, 0, size);
                while (data < size) {
                    long end = Math.ceilDiv(library.callForLong("lseek", descriptor, data, SEEK_HOLE), blockBytes);
                    holes.clear(Math.toIntExact(data / blockBytes), Math.toIntExact(end));
                    data = nextData(library, descriptor, end * blockBytes, size);
                }
            } finally {
                library.call("close", descriptor);
            }
        }
        return holes;
    }

    private static long nextData(LibraryCalls library, long descriptor, long from, long size) throws IOException {
        try {
            return library.callForLong("lseek", descriptor, from, SEEK_DATA);
        } catch (LibraryCalls.CallException e) {
            if (e.errno() != ENXIO) {
                throw e;
            }
            return size;
        }
    }
}
