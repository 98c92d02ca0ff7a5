package dev.covey.master.guests.instances.status;

import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks since when this leader has stopped renewing a singleton's lease. A new leader starts the wait again. For one
 * thread.
 */
final class LeaseRevocationTracker {

    /** When the wait began, and the longest lease that the worker has had since. */
    private record Wait(long since, Duration length) {}

    private final Map<String, Wait> waits = new HashMap<>();

    /** Returns whether all of the instance's leases have expired, given the present timeouts of its worker. */
    boolean isLeaseExpired(String instance, SingletonTimeouts timeouts, long now) {
        Wait wait = waits.merge(
                instance,
                new Wait(now, timeouts.rescheduled()),
                (old, latest) -> new Wait(old.since(), Collections.max(List.of(old.length(), latest.length()))));
        return Duration.ofNanos(now - wait.since()).compareTo(wait.length()) >= 0;
    }

    /** Forgets all but those that are still moving. */
    void keepOnly(Set<String> moving) {
        waits.keySet().retainAll(moving);
    }
}
