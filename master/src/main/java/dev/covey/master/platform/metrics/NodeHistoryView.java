package dev.covey.master.platform.metrics;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The load of a node over time.
 *
 * @param stepSeconds The period that each point averages.
 * @param points Oldest first. Steps in which the node did not report are absent.
 */
public record NodeHistoryView(Instant from, Instant to, int stepSeconds, List<NodePoint> points) {
    private static final String CPU = "cpu";
    private static final String MEMORY = "memory";
    private static final String DISK = "disk";
    private static final String TRAFFIC = "traffic";
    private static final String ONLINE = "online";

    /**
     * The averages of one step.
     *
     * @param at The start of the step.
     * @param cpu The share of all cores, from 0 to 1.
     * @param bytesPerSecond The machine's network traffic in both directions.
     * @param online VPN users seen within the last minute.
     */
    public record NodePoint(
            Instant at,
            double cpu,
            double memoryUsedBytes,
            double diskUsedBytes,
            double bytesPerSecond,
            double online) {}

    /** Returns what the history keeps of a sample. */
    static Map<String, Double> measurements(NodeMetrics sample) {
        return Map.of(
                CPU, sample.cpu(),
                MEMORY, (double) sample.memoryUsedBytes(),
                DISK, (double) sample.diskUsedBytes(),
                TRAFFIC, (double) sample.rxBytesPerSecond() + sample.txBytesPerSecond(),
                ONLINE, (double) sample.online());
    }

    /** Builds the view of a node's averages. */
    public static NodeHistoryView of(TimeSeriesArchive.Averages averages) {
        List<NodePoint> points = averages.steps().entrySet().stream()
                .map(step -> point(step.getKey(), step.getValue()))
                .toList();
        return new NodeHistoryView(averages.from(), averages.to(), averages.stepSeconds(), points);
    }

    private static NodePoint point(Instant at, Map<String, Double> values) {
        return new NodePoint(
                at,
                values.getOrDefault(CPU, 0.0),
                values.getOrDefault(MEMORY, 0.0),
                values.getOrDefault(DISK, 0.0),
                values.getOrDefault(TRAFFIC, 0.0),
                values.getOrDefault(ONLINE, 0.0));
    }
}
