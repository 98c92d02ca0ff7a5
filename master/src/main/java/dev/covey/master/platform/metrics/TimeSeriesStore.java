package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps the last hour of resources' named measurements in memory, in steps of ten seconds. Each series takes 1.5 KB.
 * {@link TimeSeriesArchive} keeps them for longer. Safe for use by many threads.
 */
public final class TimeSeriesStore {
    static final int STEP_SECONDS = 10;
    private static final Duration RETENTION = Duration.ofSeconds((long) STEP_SECONDS * TimeSeries.STEPS);

    /** The step in which a resource's measurements are saved, and so how often they are written. */
    public enum SavedStep {
        MINUTE(60),
        FIVE_MINUTES(300);

        final int seconds;

        SavedStep(int seconds) {
            this.seconds = seconds;
        }
    }

    private record Measured(SavedStep step, Map<String, TimeSeries> series) {}

    private final Map<String, Measured> resources = new HashMap<>();

    /** Records measurements, by name, of the resource with this id. */
    public synchronized void add(String resource, SavedStep step, Instant at, Map<String, Double> values) {
        Map<String, TimeSeries> series = resources
                .computeIfAbsent(resource, _ -> new Measured(step, new HashMap<>()))
                .series();
        values.forEach((name, value) ->
                series.computeIfAbsent(name, _ -> new TimeSeries(STEP_SECONDS)).add(at, value));
    }

    /** Returns a resource's averages by name and by the start of their step. Unmeasured steps are absent. */
    public synchronized Map<String, NavigableMap<Instant, Double>> since(String resource, Instant from) {
        Map<String, NavigableMap<Instant, Double>> found = new TreeMap<>();
        Measured measured = resources.get(resource);
        if (measured != null) {
            measured.series().forEach((name, series) -> found.put(name, series.since(from)));
        }
        return found;
    }

    /** Drops the measurements of a deleted resource. */
    public synchronized void remove(String resource) {
        resources.remove(resource);
    }

    /** Drops the resources that were not measured for an hour, and returns the others. */
    synchronized Map<String, SavedStep> prune(Instant now) {
        Instant oldest = now.minus(RETENTION);
        resources
                .values()
                .removeIf(each -> each.series().values().stream().allMatch(series -> series.endsBefore(oldest)));
        Map<String, SavedStep> left = new TreeMap<>();
        resources.forEach((id, each) -> left.put(id, each.step()));
        return left;
    }
}
