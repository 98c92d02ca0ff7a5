package dev.covey.agent.guests.volumes;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Finds the sectors in which a disk differs from the content that it is given. For one thread. */
public final class DiskDifference implements DiskSink, Closeable {
    private static final int SECTOR_BYTES = 512;
    private static final int PAGE_SECTORS = 1 << 16;
    private static final long PAGE_BYTES = (long) SECTOR_BYTES * PAGE_SECTORS;

    private final DiskReader disk;

    /** The differing sectors, by the offset of their page. */
    private final NavigableMap<Long, BitSet> pages = new TreeMap<>();

    /** Opens the disk for reading. */
    public DiskDifference(Path disk) throws IOException {
        this.disk = new DiskReader(disk);
    }

    @Override
    public void write(long offset, byte[] data, int length) throws IOException {
        compare(
                offset,
                length,
                (at, present, from, count) -> Arrays.equals(
                        present, from, from + count, data, (int) (at - offset), (int) (at - offset) + count));
    }

    @Override
    public void zero(long offset, long length) throws IOException {
        compare(offset, length, (_, present, from, count) -> isZero(present, from, count));
    }

    private static boolean isZero(byte[] data, int from, int count) {
        return Arrays.equals(data, from, from + count, DiskFiles.ZEROS, 0, count);
    }

    /** The given content of a range. */
    @FunctionalInterface
    private interface Content {
        /** Returns whether it has these bytes of an array at an offset of the disk. */
        boolean has(long offset, byte[] data, int from, int count);
    }

    private void compare(long offset, long length, Content given) throws IOException {
        forget(offset, length);
        disk.copy(offset, offset + length, new DiskSink() {
            @Override
            public void write(long start, byte[] data, int count) {
                for (int from = 0; from < count; from += SECTOR_BYTES) {
                    if (!given.has(start + from, data, from, Math.min(SECTOR_BYTES, count - from))) {
                        mark(start + from);
                    }
                }
            }

            @Override
            public void zero(long start, long count) {
                // Only a range of zeros is longer than a block.
                if (length <= DiskFiles.BLOCK_BYTES) {
                    write(start, DiskFiles.ZEROS, (int) count);
                }
            }
        });
    }

    private void mark(long offset) {
        pages.computeIfAbsent(offset - offset % PAGE_BYTES, _ -> new BitSet())
                .set((int) (offset % PAGE_BYTES / SECTOR_BYTES));
    }

    /** Lets a range count as equal. */
    public void forget(long offset, long length) {
        pages.subMap(offset - offset % PAGE_BYTES, offset + length)
                .forEach((start, sectors) -> sectors.clear(
                        Math.clamp((offset - start) / SECTOR_BYTES, 0, PAGE_SECTORS),
                        Math.clamp(Math.ceilDiv(offset + length - start, SECTOR_BYTES), 0, PAGE_SECTORS)));
    }

    /** Returns the size of the differing sectors. */
    public long bytes() {
        return SECTOR_BYTES
                * pages.values().stream().mapToLong(BitSet::cardinality).sum();
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
