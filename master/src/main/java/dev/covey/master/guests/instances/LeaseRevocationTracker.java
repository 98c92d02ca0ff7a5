package dev.covey.master.guests.instances;

import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks since when this leader has stopped renewing a singleton's lease; a new leader starts the wait again. For one
 * thread.
 */
final class LeaseRevocationTracker {

    private final Map<String, Long> since = new HashMap<>();

    /** Returns whether all of the instance's leases have expired. */
    boolean isLeaseExpired(String instance, long now) {
        long began = since.computeIfAbsent(instance, _ -> now);
        return Duration.ofNanos(now - began).compareTo(SingletonTimeouts.RESCHEDULED) >= 0;
    }

    /** Forgets all but those that are still moving. */
    void keepOnly(Set<String> moving) {
        since.keySet().retainAll(moving);
    }
}
