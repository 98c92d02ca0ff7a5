package dev.covey.agent.guests.changes;

import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * A set of byte ranges of a disk, rounded outwards to blocks of 4 KiB. It takes at most 5 MB of memory: when the ranges
 * are spread over more than 128 GiB, its blocks get larger. Not thread-safe.
 */
public final class BlockSet {
    private static final int PAGE_BLOCKS = 4096;
    private static final int MAX_PAGES = 8192;

    private NavigableMap<Long, BitSet> pages = new TreeMap<>();
    private long blockBytes = 4096;

    /** Receives ranges, in bytes. */
    @FunctionalInterface
    public interface RangeConsumer<E extends Exception> {
        /** Takes one range. */
        void accept(long offset, long length) throws E;
    }

    /** Adds a range of bytes. */
    public void add(long offset, long length) {
        for (long next = offset; next < offset + length; ) {
            long pageBytes = blockBytes * PAGE_BLOCKS;
            long start = next / pageBytes * pageBytes;
            long end = Math.min(offset + length, start + pageBytes);
            pages.computeIfAbsent(start, _ -> new BitSet(PAGE_BLOCKS))
                    .set((int) ((next - start) / blockBytes), (int) Math.ceilDiv(end - start, blockBytes));
            next = end;
            if (pages.size() > MAX_PAGES) {
                coarsen();
            }
        }
    }

    private void coarsen() {
        BlockSet coarser = new BlockSet();
        coarser.blockBytes = 2 * blockBytes;
        coarser.addAll(this);
        pages = coarser.pages;
        blockBytes = coarser.blockBytes;
    }

    /** Adds the ranges of another set. */
    public void addAll(BlockSet other) {
        other.forEach(this::add);
    }

    /** Passes on the ranges in ascending order. The last one may reach beyond the disk's end. */
    public <E extends Exception> void forEach(RangeConsumer<E> consumer) throws E {
        for (Map.Entry<Long, BitSet> page : pages.entrySet()) {
            BitSet blocks = page.getValue();
            for (int first = blocks.nextSetBit(0); first >= 0; ) {
                int end = blocks.nextClearBit(first);
                consumer.accept(page.getKey() + first * blockBytes, (end - first) * blockBytes);
                first = blocks.nextSetBit(end);
            }
        }
    }

    /** Returns whether it has any byte of a short range. */
    public boolean intersects(long offset, int length) {
        return LongStream.range(offset / blockBytes, Math.ceilDiv(offset + length, blockBytes))
                .anyMatch(block -> {
                    BitSet page = pages.get(block / PAGE_BLOCKS * PAGE_BLOCKS * blockBytes);
                    return page != null && page.get((int) (block % PAGE_BLOCKS));
                });
    }

    /** Returns the total length of its ranges. */
    public long bytes() {
        return blockBytes
                * pages.values().stream().mapToLong(BitSet::cardinality).sum();
    }
}
