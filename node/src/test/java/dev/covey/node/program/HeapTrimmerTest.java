package dev.covey.node.program;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HeapTrimmerTest {
    private long liveMebibytes = 16;
    private long heapMebibytes = 16;
    private int collections;
    private final HeapTrimmer trimmer = new HeapTrimmer(() -> heapMebibytes << 20, () -> {
        collections++;
        heapMebibytes = liveMebibytes;
    });

    @Test
    void garbageDoesNotGrowTheHeap() {
        for (int i = 0; i < 2_000; i++) {
            heapMebibytes++;
            trimmer.trim();
            assertThat(heapMebibytes).isLessThanOrEqualTo(40);
        }
    }

    @Test
    void growingDataCausesOnlyAFewCollections() {
        while (liveMebibytes < 2_000) {
            liveMebibytes++;
            heapMebibytes++;
            trimmer.trim();
        }
        assertThat(collections).isBetween(5, 12);
    }
}
