package dev.covey.master.guests.instances.status;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * Measures how long each worker has been unresponsive in this leader term. The stored state of a node cannot be used
 * for this, because it may predate the last singleton lease. A worker that sends heartbeats but does not receive the
 * replies counts as unresponsive, because its leases are not renewed.
 *
 * @param now the monotonic time, which must be read before the store
 */
record WorkerSilenceTracker(NodeLiveness liveness, StoreView view, long now) {

    /** From then on a worker gets no new instances, and its reports prove nothing. */
    private static final Duration SILENT = Duration.ofSeconds(9);

    /** From then on a worker's replicas are started elsewhere. */
    private static final Duration LOST = OwnClusterSpec.DEFAULT_NODE_TIMEOUT;

    /** Retry interval for instances of a lost worker that could not be placed. */
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private static final Duration SOON = Duration.ofMillis(1);

    /** Returns the time since the last contact, or since the leader term began. */
    private Duration of(String node) {
        return Duration.ofNanos(now - lastHeard(node));
    }

    /** Returns since when the worker has been unresponsive, by the monotonic clock. */
    long lastHeard(String node) {
        return liveness.lastTwoWayContact(node).orElse(liveness.since());
    }

    /** Returns whether the worker has been in contact in this leader term. */
    boolean wasHeard(String node) {
        return liveness.lastTwoWayContact(node).isPresent();
    }

    /** Returns whether the worker has missed so many heartbeats that nothing should depend on it. */
    boolean isSilent(String node) {
        return isSilentFor(node, SILENT);
    }

    /** Returns whether the worker has been unresponsive for long enough to replace its replicas. */
    boolean isLost(String node) {
        return isSilentFor(node, LOST);
    }

    /** Returns the timeouts of the longest lease that the worker can hold. */
    SingletonTimeouts timeouts(String node) {
        return RecordedLease.of(view, node).timeouts();
    }

    /** Returns whether the stand-in for the worker's agent is renewing its leases. */
    boolean isStoodInFor(String node) {
        return isLost(node) && sinceRenewal(node).compareTo(LOST.dividedBy(2)) < 0;
    }

    /** Returns whether the worker's singleton leases should no longer be renewed. */
    boolean isLeaseRevoked(String node) {
        return sinceRenewal(node).compareTo(timeouts(node).withdrawn()) >= 0;
    }

    /** Returns whether the worker's singletons are guaranteed to have stopped. */
    boolean isLeaseExpired(String node) {
        return sinceRenewal(node).compareTo(timeouts(node).rescheduled()) >= 0;
    }

    /** Returns the time since the last renewal of the worker's leases, or since the leader term began. */
    Duration sinceRenewal(String node) {
        return Duration.ofNanos(now - liveness.lastLeaseRenewal(node).orElse(liveness.since()));
    }

    /** Returns whether the worker has been unresponsive for at least {@code time}. */
    boolean isSilentFor(String node, Duration time) {
        return of(node).compareTo(time) >= 0;
    }

    /** Returns the delay until the next threshold if the worker stays unresponsive. */
    Duration next(String node) {
        Duration silent = of(node);
        Duration unrenewed = sinceRenewal(node);
        Duration next = Stream.of(
                        SILENT.minus(silent),
                        LOST.minus(silent),
                        timeouts(node).withdrawn().minus(unrenewed),
                        timeouts(node).rescheduled().minus(unrenewed))
                .filter(Duration::isPositive)
                .min(Comparator.naturalOrder())
                .map(SOON::plus)
                .orElse(AGAIN);
        return isLost(node) && next.compareTo(AGAIN) > 0 ? AGAIN : next;
    }
}
