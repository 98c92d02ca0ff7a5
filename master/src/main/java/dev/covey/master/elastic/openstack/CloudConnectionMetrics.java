package dev.covey.master.elastic.openstack;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Recent connection counts of cloud servers, for autoscaling. Safe for use by many threads. */
public final class CloudConnectionMetrics {

    private static final int MOST = 120;

    private final InstantSource time;
    private final Map<String, Deque<Point>> clusters = new ConcurrentHashMap<>();

    /**
     * One load sample.
     *
     * @param connections average per server
     */
    public record Point(Instant at, double connections) {}

    /** Creates an empty history. */
    public CloudConnectionMetrics(InstantSource time) {
        this.time = time;
    }

    void heard(String cluster, double connections) {
        Deque<Point> points = clusters.computeIfAbsent(cluster, _ -> new ArrayDeque<>());
        synchronized (points) {
            if (points.size() == MOST) {
                points.removeFirst();
            }
            points.addLast(new Point(time.instant(), connections));
        }
    }

    void forget(String cluster) {
        clusters.remove(cluster);
    }

    /** Returns a cluster's samples, oldest first. */
    public List<Point> of(String cluster) {
        Deque<Point> points = clusters.get(cluster);
        if (points == null) {
            return List.of();
        }
        synchronized (points) {
            return List.copyOf(points);
        }
    }
}
