package dev.covey.master.vpn.subscription.choice;

import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.InboundMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Averages each node's VPN traffic over two minutes, so that short bursts do not move users. Load is per node, because
 * its inbounds share one uplink. Single-use; not thread-safe.
 */
final class NodeTrafficAverages {

    private static final Duration WINDOW = Duration.ofMinutes(2);

    private final ClusterMetrics metrics;
    private final Map<String, Double> nodes = new HashMap<>();

    NodeTrafficAverages(ClusterMetrics metrics) {
        this.metrics = metrics;
    }

    /** Returns the node's bytes per second times its coefficient; 0 without metrics. */
    double of(InboundCandidate candidate) {
        return nodes.computeIfAbsent(candidate.node(), this::mean) * candidate.coefficientMilli() / 1000;
    }

    private double mean(String node) {
        List<NodeMetrics> points = metrics.history(node);
        if (points.isEmpty()) {
            return 0;
        }
        Instant from = points.getLast().at().minus(WINDOW);
        return points.stream()
                .filter(p -> p.at().isAfter(from))
                .mapToLong(NodeTrafficAverages::bytesPerSecond)
                .average()
                .orElse(0);
    }

    private static long bytesPerSecond(NodeMetrics figures) {
        return figures.inbounds().stream()
                .mapToLong(InboundMetrics::bytesPerSecond)
                .sum();
    }
}
