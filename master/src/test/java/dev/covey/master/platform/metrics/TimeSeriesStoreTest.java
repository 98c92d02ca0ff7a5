package dev.covey.master.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class TimeSeriesStoreTest {
    private static final Instant START = Instant.parse("2026-05-04T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);

    private final TimeSeriesStore store = new TimeSeriesStore();

    private void add(long second, double value) {
        store.add("shop", TimeSeriesStore.SavedStep.MINUTE, START.plusSeconds(second), Map.of("load", value));
    }

    private Map<Instant, Double> read(long second, Duration period) {
        return Objects.requireNonNull(
                store.since("shop", START.plusSeconds(second).minus(period)).get("load"));
    }

    @Test
    void aStepHasTheAverageOfItsMeasurementsAndASkippedOneIsAbsent() {
        add(0, 1);
        add(5, 2);
        add(30, 6);
        assertThat(read(30, HOUR)).containsExactly(entry(START, 1.5), entry(START.plusSeconds(30), 6.0));
    }

    @Test
    void oldStepsAreOverwrittenAndDoNotReappearInAGap() {
        for (int second = 0; second < 7200; second += 10) {
            add(second, 1);
        }
        assertThat(read(7190, HOUR)).hasSize(TimeSeries.STEPS);
        add(9000, 2);
        assertThat(read(9000, Duration.ofMinutes(30))).containsExactly(entry(START.plusSeconds(9000), 2.0));
    }

    @Test
    void measurementsFromTheFutureAreDroppedWhenTheClockIsSetBack() {
        add(0, 1);
        add(100, 2);
        add(50, 3);
        assertThat(read(50, HOUR)).containsExactly(entry(START, 1.0), entry(START.plusSeconds(50), 3.0));
    }
}
