package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Ten minutes of one node's metrics, at five-second intervals. For one thread. */
final class MetricsHistory {
    static final int MOST = 120;
    static final Duration APART = Duration.ofSeconds(5);

    private final Deque<NodeMetrics> points = new ArrayDeque<>();

    void add(NodeMetrics figures) {
        NodeMetrics last = points.peekLast();
        if (last != null && figures.at().isBefore(last.at().plus(APART))) {
            return;
        }
        if (points.size() == MOST) {
            points.removeFirst();
        }
        points.addLast(figures);
    }

    List<NodeMetrics> points() {
        return List.copyOf(points);
    }
}
