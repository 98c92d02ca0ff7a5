package dev.covey.master.platform.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.platform.metrics.TimeSeriesStore.SavedStep;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TimeSeriesArchiveTest {
    private static final Instant START = Instant.parse("2026-05-04T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);

    private final FakeClock clock = new FakeClock(START);
    private final MemoryStore store = MemoryStore.single();
    private TimeSeriesStore recent = new TimeSeriesStore();
    private TimeSeriesSaver saver = new TimeSeriesSaver(store, recent, clock);

    /** Leaves only what is in the store. */
    private void changeMaster() {
        recent = new TimeSeriesStore();
        saver = new TimeSeriesSaver(store, recent, clock);
    }

    private void measure(String resource, SavedStep step, int minutes, double value) {
        for (int i = 0; i < minutes; i++) {
            recent.add(resource, step, clock.instant(), Map.of("load", value));
            clock.advance(Duration.ofMinutes(1));
            saver.run();
        }
    }

    private List<Double> read(String resource, Duration period) {
        return new TimeSeriesArchive(store, recent, clock)
                .read(resource, period).steps().values().stream()
                        .map(values -> values.get("load"))
                        .toList();
    }

    @Test
    void anotherMasterShowsAWeekAndOlderRowsAreDeletedWithThoseOfRemovedResources() {
        measure("removed", SavedStep.FIVE_MINUTES, 10, 1);
        for (int day = 1; day <= 8; day++) {
            measure("node", SavedStep.FIVE_MINUTES, 24 * 60, day);
        }
        changeMaster();

        List<Double> week = read("node", TimeSeriesArchive.RETENTION);
        assertThat(week).hasSize(7 * 48 + 1).isSorted().contains(2.0, 5.0, 8.0);
        assertThat(read("node", Duration.ofDays(1))).hasSize(288).containsOnly(8.0);
        assertThat(store.view().list(TimeSeriesRow.PREFIX))
                .hasSize(43)
                .extracting(StoreRow::key)
                .allMatch(key -> key.endsWith("/node"));
    }

    @Test
    void aNewMasterContinuesTheRowAndAnOutageStaysAGap() {
        measure("shop", SavedStep.MINUTE, 2, 1);
        clock.advance(Duration.ofMinutes(3));
        changeMaster();
        measure("shop", SavedStep.MINUTE, 1, 4);
        changeMaster();

        assertThat(read("shop", HOUR)).hasSize(18).startsWith(1.0).endsWith(4.0);
        assertThat(read("shop", Duration.ofDays(1))).containsExactly(1.0, 4.0);
        assertThat(read("shop", TimeSeriesArchive.RETENTION)).containsExactly(2.0);
    }

    @Test
    void whatIsInMemoryIsShownInDetailAndCountedOnce() {
        measure("node", SavedStep.FIVE_MINUTES, 1, 1);
        measure("node", SavedStep.FIVE_MINUTES, 4, 6);
        measure("node", SavedStep.FIVE_MINUTES, 1, 11);

        assertThat(read("node", HOUR)).containsExactly(1.0, 6.0, 6.0, 6.0, 6.0, 11.0);
        assertThat(read("node", TimeSeriesArchive.RETENTION)).containsExactly(6.0);
    }

    @Test
    void nodesCostOneWriteInFiveMinutesAndNothingCostsNone() {
        long before = store.view().revision();
        measure("node", SavedStep.FIVE_MINUTES, 60, 1);
        assertThat(store.view().revision()).isEqualTo(before + 12);

        clock.advance(HOUR);
        saver.run();
        assertThat(store.view().revision()).isEqualTo(before + 12);
        assertThat(recent.prune(clock.instant())).isEmpty();
    }
}
