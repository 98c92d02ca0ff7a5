package dev.covey.agent.platform.session;

import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;

/**
 * The leases that a session renews with its heartbeats. The default methods describe a node that has no leases.
 * Thread-safe.
 */
public interface LeaseRenewal {
    /** For a node that needs no leases. */
    LeaseRenewal NONE = new LeaseRenewal() {};

    /** Returns whether anything that is assigned to this node needs a lease. */
    default boolean isNeeded() {
        return false;
    }

    /** Returns whether this node has a valid lease, which a long wait for a master could cost it. */
    default boolean holdsAny() {
        return false;
    }

    /** Returns whether a lease has not been requested yet. */
    default boolean hasUnrequested() {
        return false;
    }

    /** Adds the requests to a heartbeat, and returns the time to pass to {@link #confirmed}. */
    default long request(Heartbeat.Builder heartbeat) {
        return Long.MIN_VALUE;
    }

    /** Extends the leases that the master confirmed, counting from when the heartbeat was sent. */
    default void confirmed(HeartbeatSeen answer, long sentAt) {}
}
