package dev.covey.simulation.worker;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The writes that some data contains. A running container acknowledges one write in each millisecond to each place
 * where it keeps data, so of each run the data has the first so many. Immutable.
 */
public record WriteCounts(Map<Run, Long> counts) {
    /** The content of a blank disk. */
    public static final WriteCounts NONE = new WriteCounts(Map.of());

    /** One run of a container at one path. The number is unique in a simulation. */
    public record Run(int number, String instance, String path) {}

    /** Returns how long containers have run to make these writes. */
    public Duration span() {
        return Duration.ofMillis(
                counts.values().stream().mapToLong(Long::longValue).sum());
    }

    WriteCounts union(WriteCounts other) {
        Map<Run, Long> all = new LinkedHashMap<>(counts);
        other.counts.forEach((run, count) -> all.merge(run, count, Math::max));
        return new WriteCounts(all);
    }

    /** Returns how many of these writes other data lacks, for each run of which it lacks any. */
    Map<Run, Long> missingFrom(WriteCounts other) {
        Map<Run, Long> missing = new LinkedHashMap<>();
        counts.forEach((run, count) -> missing.put(run, count - other.counts.getOrDefault(run, 0L)));
        missing.values().removeIf(count -> count <= 0);
        return missing;
    }

    /** Returns the span of the writes that other data lacks. */
    Duration spanMissingFrom(WriteCounts other) {
        return new WriteCounts(missingFrom(other)).span();
    }

    boolean sharesHistoryWith(WriteCounts other) {
        return counts.keySet().stream().anyMatch(other.counts::containsKey);
    }
}
