package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * The rates in a node's heartbeats, summed up over time. Prometheus needs counters, because a rate measured over one
 * second says little about the minute between two scrapes. The totals start at zero with each session of the node.
 *
 * @param inboundBytes by the id of the inbound
 * @param requests by the id of the load balancer
 * @param errors by the id of the load balancer
 */
public record TrafficTotals(
        double receivedBytes,
        double sentBytes,
        Map<String, Double> inboundBytes,
        Map<String, Double> requests,
        Map<String, Double> errors) {
    static final TrafficTotals ZERO = new TrafficTotals(0, 0, Map.of(), Map.of(), Map.of());

    /** A rate says nothing about a longer gap between heartbeats. */
    private static final long MAX_MILLIS = 15_000;

    /** Adds a sample's rates for the time since the last one, and forgets what it no longer names. */
    TrafficTotals plus(NodeMetrics sample, Duration elapsed) {
        double seconds = Math.clamp(elapsed.toMillis(), 0, MAX_MILLIS) / 1000.0;
        Map<String, Double> bytes = new HashMap<>();
        Map<String, Double> asked = new HashMap<>();
        Map<String, Double> failed = new HashMap<>();
        for (var each : sample.inbounds()) {
            bytes.put(each.id(), inboundBytes.getOrDefault(each.id(), 0.0) + each.bytesPerSecond() * seconds);
        }
        for (var each : sample.balancers()) {
            asked.put(each.id(), requests.getOrDefault(each.id(), 0.0) + each.requestsPerSecond() * seconds);
            failed.put(each.id(), errors.getOrDefault(each.id(), 0.0) + each.errorsPerSecond() * seconds);
        }
        return new TrafficTotals(
                receivedBytes + sample.rxBytesPerSecond() * seconds,
                sentBytes + sample.txBytesPerSecond() * seconds,
                Collections.unmodifiableMap(bytes),
                Collections.unmodifiableMap(asked),
                Collections.unmodifiableMap(failed));
    }
}
