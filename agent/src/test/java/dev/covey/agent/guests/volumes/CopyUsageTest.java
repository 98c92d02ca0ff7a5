package dev.covey.agent.guests.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

final class CopyUsageTest {
    @Test
    void fillingATerabyteCausesSomeHundredReports() {
        long max = 1L << 40;
        CopyUsage reported = new CopyUsage(0, Optional.of(max), Optional.of(max));
        int reports = 0;
        for (long used = 0; used <= max; used += 1L << 20) {
            CopyUsage next = reported.followedBy(new CopyUsage(used, Optional.of(max - used), Optional.of(max)));
            reports += next.equals(reported) ? 0 : 1;
            reported = next;
        }
        assertThat(reports).isBetween(100, 1000);
        assertThat(reported.freeBytes()).contains(0L);
    }
}
