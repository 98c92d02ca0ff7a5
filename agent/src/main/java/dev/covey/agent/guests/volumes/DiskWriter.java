package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/** Writes ranges into a file or block device in place. Zeros become holes where possible. For one thread. */
public final class DiskWriter implements DiskSink, Closeable {
    /** Gigabytes in the page cache would make the syncs of all guests on the same disk wait. */
    private static final int WRITEBACK_BYTES = 8 << 20;

    private final FileChannel file;
    private final SparseFile holes;
    private long cachedBytes;

    public DiskWriter(Path disk) throws IOException {
        file = FileChannel.open(disk, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            holes = new SparseFile(disk, true);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    @Override
    public void write(long offset, byte[] data, int length) throws IOException {
        DiskFiles.write(file, offset, data, offset + length);
        cachedBytes += length;
        if (cachedBytes >= WRITEBACK_BYTES) {
            cachedBytes = 0;
            holes.startWriteback();
        }
    }

    @Override
    public void zero(long offset, long length) throws IOException {
        if (holes.nextData(offset) >= offset + length || holes.punchHole(offset, length)) {
            return;
        }
        // Writing zeros over zeros would fill a thin pool.
        byte[] present = new byte[(int) Math.min(length, DiskFiles.BLOCK_BYTES)];
        for (long done = 0; done < length; done += present.length) {
            int count = (int) Math.min(present.length, length - done);
            DiskFiles.read(file, offset + done, present, count);
            if (!Arrays.equals(present, 0, count, DiskFiles.ZEROS, 0, count)) {
                write(offset + done, DiskFiles.ZEROS, count);
            }
        }
    }

    /** Returns once all that was written is durable. */
    public void sync() throws IOException {
        file.force(true);
    }

    @Override
    public void close() throws IOException {
        try (file) {
            holes.close();
        }
    }
}
