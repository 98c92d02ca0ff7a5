package dev.covey.agent.guests.changes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class BlockSetTest {
    @Test
    void rangesAreRoundedOutwardsAndJoined() {
        BlockSet set = new BlockSet();
        set.add(4095, 2);
        set.add(8192, 1);
        set.add(5L << 40, 4096);
        List<Long> ranges = new ArrayList<>();
        set.forEach((offset, length) -> ranges.addAll(List.of(offset, length)));
        assertThat(ranges).containsExactly(0L, 12_288L, 5L << 40, 4096L);
    }

    @Test
    void writesAllOverAHugeDiskGetLargerBlocksAndNoneIsLost() {
        long[] offsets = new Random(1).longs(20_000, 0, 16L << 40).toArray();
        BlockSet set = new BlockSet();
        LongStream.of(offsets).forEach(offset -> set.add(offset, 512));
        assertThat(LongStream.of(offsets))
                .allMatch(offset -> set.intersects(offset, 1) && set.intersects(offset + 511, 1));
        assertThat(set.bytes() / offsets.length).isBetween(256L << 10, 1L << 20);
    }
}
