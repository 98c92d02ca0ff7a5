package dev.covey.master.platform.metrics;

import java.time.Duration;
import java.util.Optional;

/**
 * Tells controllers when each node last sent a heartbeat. The times are never written to the store. They are moved
 * forward by the length of this master's own stalls. Safe for use by many threads.
 */
public interface NodeLiveness {
    /** Returns when this leader term began, in monotonic nanoseconds. */
    long since();

    /** Returns when a node was last heard from in this leader term. */
    Optional<Long> lastHeard(String node);

    /** Returns when a node last proved that it also receives this master's messages. */
    Optional<Long> lastTwoWayContact(String node);

    /** Returns when a node's singletons last had their leases renewed, in a session or by a stand-in for its agent. */
    default Optional<Long> lastLeaseRenewal(String node) {
        return lastTwoWayContact(node);
    }

    /** Returns whether a node's heartbeats have recently been seconds late. */
    default boolean isLate(String node) {
        return false;
    }

    /** How far a node's wall clock was ahead of cluster time when it was last heard from. */
    Optional<Duration> clockOffset(String node);
}
