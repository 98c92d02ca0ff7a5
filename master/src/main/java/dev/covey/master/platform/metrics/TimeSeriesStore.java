package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps named measurements of resources in the active master's memory: an hour in steps of ten seconds, and a day in
 * steps of four minutes. Each takes 3 KB until its resource is removed. Safe for use by many threads.
 */
public final class TimeSeriesStore {
    /** How far back the coarsest steps reach. */
    public static final Duration RETENTION = Duration.ofDays(1);

    private static final List<Integer> STEP_SECONDS = List.of(10, (int) RETENTION.toSeconds() / TimeSeries.STEPS);

    private record SeriesKey(String name, int stepSeconds) {}

    private final Map<String, Map<SeriesKey, TimeSeries>> resources = new HashMap<>();

    /** Returns the finest step that covers a period. */
    public static int stepSeconds(Duration period) {
        return STEP_SECONDS.stream()
                .filter(step -> (long) step * TimeSeries.STEPS >= period.toSeconds())
                .findFirst()
                .orElse(STEP_SECONDS.getLast());
    }

    /** Records a measurement of the resource with this id. */
    public synchronized void add(String resource, String name, Instant at, double value) {
        Map<SeriesKey, TimeSeries> all = resources.computeIfAbsent(resource, _ -> new HashMap<>());
        for (int step : STEP_SECONDS) {
            all.computeIfAbsent(new SeriesKey(name, step), _ -> new TimeSeries(step))
                    .add(at, value);
        }
    }

    /** Returns the averages of the period before now, by the start of their step. Unmeasured steps are absent. */
    public synchronized NavigableMap<Instant, Double> averages(
            String resource, String name, Instant now, Duration period) {
        TimeSeries series = resources.getOrDefault(resource, Map.of()).get(new SeriesKey(name, stepSeconds(period)));
        return series == null ? new TreeMap<>() : series.since(now.minus(period));
    }

    /** Drops the measurements of a deleted resource. */
    public synchronized void remove(String resource) {
        resources.remove(resource);
    }

    synchronized void clear() {
        resources.clear();
    }
}
