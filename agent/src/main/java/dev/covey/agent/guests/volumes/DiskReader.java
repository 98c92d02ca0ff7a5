package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.platform.host.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Reads a disk, and skips its holes. A volume is mostly holes, and reading them would cost as much processor time and
 * page cache as data. It may miss what is written after it was opened. For one thread.
 */
public final class DiskReader implements Closeable {
    private final FileChannel file;
    private final SparseFile holes;
    private final byte[] block = new byte[DiskFiles.BLOCK_BYTES];

    /** The last hole that was found. */
    private long holeStart;

    private long holeEnd;

    /** Opens a file or block device. */
    public DiskReader(Path disk) throws IOException {
        file = FileChannel.open(disk);
        try {
            holes = new SparseFile(disk, false);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the first offset from this one on that is in no hole; {@link Long#MAX_VALUE} if none is. */
    long nextData(long offset) throws IOException {
        if (offset < holeStart || offset >= holeEnd) {
            holeEnd = holes.nextData(offset);
            holeStart = offset;
        }
        return holeEnd;
    }

    /**
     * Returns a block of {@link DiskFiles#BLOCK_BYTES}, with zeros beyond the disk's end. The caller must not change
     * it, and the next call may.
     */
    public byte[] read(long index) throws IOException {
        long offset = index * block.length;
        if (nextData(offset) >= offset + block.length) {
            return DiskFiles.ZEROS;
        }
        DiskFiles.read(file, offset, block);
        return block;
    }

    /** Returns the numbers of the blocks that are not entirely in holes. */
    public BitSet dataBlocks() throws IOException {
        BitSet blocks = new BitSet();
        long size = file.size();
        for (long offset = nextData(0); offset < size; offset = nextData((long) blocks.length() * block.length)) {
            blocks.set(Math.toIntExact(offset / block.length));
        }
        return blocks;
    }

    /** Passes on the content from one offset up to another. */
    void copy(long from, long end, DiskSink sink) throws IOException {
        for (long offset = from; offset < end; ) {
            long data = Math.min(nextData(offset), end);
            if (data > offset) {
                sink.zero(offset, data - offset);
                offset = data;
                continue;
            }
            int length = (int) Math.min(block.length, end - offset);
            DiskFiles.read(file, offset, block, length);
            if (Arrays.equals(block, 0, length, DiskFiles.ZEROS, 0, length)) {
                sink.zero(offset, length);
            } else {
                sink.write(offset, block, length);
            }
            offset += length;
        }
    }

    /** Passes on the present content of those ranges of a disk that lie below {@code size}. */
    public static void copy(Path disk, BlockSet ranges, long size, DiskSink sink) throws IOException {
        try (DiskReader reader = new DiskReader(disk)) {
            ranges.forEach((offset, length) -> reader.copy(offset, Math.min(size, offset + length), sink));
        }
    }

    @Override
    public void close() throws IOException {
        try (file) {
            holes.close();
        }
    }

    /** Returns whether a part of a range is in a hole. */
    boolean hasHole(long offset, int length) throws IOException {
        return holes.hasHole(offset, length);
    }
}
