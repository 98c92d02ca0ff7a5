package dev.covey.master.platform.metrics;

import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads up to a week of a resource's measurements. It reads from memory where this master has the data, and otherwise
 * from the rows of {@link TimeSeriesSaver}. Thread-safe; blocks for at most 43 small reads of the local disk.
 *
 * @param time cluster time
 */
public record TimeSeriesArchive(Store store, TimeSeriesStore recent, InstantSource time) {
    /** How far back the history reaches. */
    public static final Duration RETENTION = Duration.ofDays(7);

    /** For up to an hour, a day and a week. Each is a multiple or a divisor of every saved step. */
    private static final List<Integer> STEP_SECONDS = List.of(TimeSeriesStore.STEP_SECONDS, 300, 1800);

    /**
     * A resource's measurements over a period.
     *
     * @param steps the averages by the start of their step and by name; what was not measured is absent
     */
    public record Averages(
            Instant from, Instant to, int stepSeconds, NavigableMap<Instant, Map<String, Double>> steps) {}

    /** Returns the period before now, in the finest step that needs at most 360 points. */
    public Averages read(String resource, Duration period) {
        Instant now = time.instant();
        int step = STEP_SECONDS.stream()
                .filter(each -> (long) each * TimeSeries.STEPS >= period.toSeconds())
                .findFirst()
                .orElse(STEP_SECONDS.getLast());
        var sums = new WeightedSums(now.minus(period).getEpochSecond() / step * step, now.getEpochSecond() + 1, step);
        var measured = recent.since(resource, Instant.ofEpochSecond(sums.from));
        measured.forEach((name, points) -> points.forEach(
                (at, value) -> sums.add(name, at.getEpochSecond(), TimeSeriesStore.STEP_SECONDS, value)));
        StoreView view = store.view();
        for (long block = TimeSeriesRow.blockOf(sums.from); block <= TimeSeriesRow.blockOf(sums.until); block++) {
            long start = block * TimeSeriesRow.BLOCK_SECONDS;
            TimeSeriesRow.read(store, view, TimeSeriesRow.key(block, resource))
                    .ifPresent(row -> addSaved(row, start, measured, sums));
        }
        return new Averages(now.minus(period), now, step, sums.averages());
    }

    /** A saved step counts until the first measurement in memory that falls into it. */
    private static void addSaved(
            TimeSeriesRow row, long start, Map<String, NavigableMap<Instant, Double>> measured, WeightedSums sums) {
        row.series.forEach((name, values) -> {
            NavigableMap<Instant, Double> points = measured.getOrDefault(name, Collections.emptyNavigableMap());
            for (int i = 0; i < values.length; i++) {
                long at = start + (long) i * row.stepSeconds;
                long seconds = Optional.ofNullable(points.ceilingKey(Instant.ofEpochSecond(at)))
                        .map(next -> Math.min(next.getEpochSecond() - at, row.stepSeconds))
                        .orElse((long) row.stepSeconds);
                if (!Float.isNaN(values[i])) {
                    sums.add(name, at, seconds, values[i]);
                }
            }
        });
    }

    /** Averages values that last for different times over equal steps. Times are seconds since 1970. */
    private static final class WeightedSums {
        private record Sum(double total, long seconds) {
            Sum plus(Sum other) {
                return new Sum(total + other.total, seconds + other.seconds);
            }
        }

        private final long from;
        private final long until;
        private final int step;
        private final Map<Long, Map<String, Sum>> sums = new HashMap<>();

        WeightedSums(long from, long until, int step) {
            this.from = from;
            this.until = until;
            this.step = step;
        }

        void add(String name, long at, long seconds, double value) {
            long weight = Math.min(seconds, step);
            for (long second = Math.max(at, from); second < Math.min(at + seconds, until); second += step) {
                sums.computeIfAbsent(second / step * step, _ -> new HashMap<>())
                        .merge(name, new Sum(value * weight, weight), Sum::plus);
            }
        }

        NavigableMap<Instant, Map<String, Double>> averages() {
            NavigableMap<Instant, Map<String, Double>> averages = new TreeMap<>();
            sums.forEach((second, byName) -> byName.forEach((name, sum) -> averages.computeIfAbsent(
                            Instant.ofEpochSecond(second), _ -> new TreeMap<>())
                    .put(name, Math.round(1000 * sum.total() / sum.seconds()) / 1000.0)));
            return averages;
        }
    }
}
