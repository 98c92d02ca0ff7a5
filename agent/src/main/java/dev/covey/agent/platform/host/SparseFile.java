package dev.covey.agent.platform.host;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Finds and makes the holes of a file, which the JDK cannot do. A block device has none. For one thread. */
public final class SparseFile implements Closeable {
    private static final int READ_WRITE = 2;
    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final int SEEK_DATA = 3;
    private static final int SEEK_HOLE = 4;
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;
    private static final int SYNC_FILE_RANGE_WRITE = 2;

    /** There is no data after the offset. */
    private static final int ENXIO = 6;

    private static final int EOPNOTSUPP = 95;

    private final LibraryCalls library = new LibraryCalls(Arena.ofAuto());
    private final boolean regular;
    private final long descriptor;

    /** Opens an existing file or block device. */
    public SparseFile(Path file, boolean writable) throws IOException {
        regular = Files.readAttributes(file, BasicFileAttributes.class).isRegularFile();
        try (Arena arena = Arena.ofConfined()) {
            descriptor = library.call(
                    "open",
                    arena.allocateFrom(file.toString()).address(),
                    CLOSE_ON_EXEC | (writable ? READ_WRITE : 0),
                    0);
        }
    }

    /** Returns the first offset from this one on that is in no hole (lseek(2)); {@link Long#MAX_VALUE} if none is. */
    public long nextData(long offset) throws IOException {
        try {
            return regular ? library.callForLong("lseek", descriptor, offset, SEEK_DATA) : offset;
        } catch (LibraryCalls.CallException e) {
            if (e.errno() != ENXIO) {
                throw e;
            }
            return Long.MAX_VALUE;
        }
    }

    /** Returns whether a part of a range within the file is in a hole. */
    public boolean hasHole(long offset, long length) throws IOException {
        return regular && library.callForLong("lseek", descriptor, offset, SEEK_HOLE) < offset + length;
    }

    /** Turns a range of bytes into a hole (fallocate(2)). Returns false where that is not supported. */
    public boolean punchHole(long offset, long length) throws IOException {
        try {
            return regular && library.call("fallocate", descriptor, PUNCH_HOLE_KEEP_SIZE, offset, length) == 0;
        } catch (LibraryCalls.CallException e) {
            if (e.errno() != EOPNOTSUPP) {
                throw e;
            }
            return false;
        }
    }

    /** Has the kernel begin to write the cached data, so that a later sync is short. It makes nothing durable. */
    public void startWriteback() throws IOException {
        library.call("sync_file_range", descriptor, 0, 0, SYNC_FILE_RANGE_WRITE);
    }

    @Override
    public void close() throws IOException {
        library.call("close", descriptor);
    }
}
