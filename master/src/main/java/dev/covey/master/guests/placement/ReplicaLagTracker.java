package dev.covey.master.guests.placement;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks for how long replicas have been behind. After a restart of a worker or a change of master a replica is behind
 * for a moment, which is no fault. For one thread, and for one leader term.
 */
public final class ReplicaLagTracker {
    /** How often to look, because a replica falls behind without any change in the store. */
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    /** Long enough for a worker to try twice more. */
    private static final Duration GRACE = Duration.ofSeconds(90);

    private final Map<String, Long> behindSince = new HashMap<>();

    /**
     * Records whether a volume's replica is behind, and returns whether that has lasted too long.
     *
     * @param now monotonic time in nanoseconds
     */
    boolean hasLasted(String volume, boolean behind, long now) {
        if (!behind) {
            behindSince.remove(volume);
            return false;
        }
        return now - behindSince.computeIfAbsent(volume, _ -> now) >= GRACE.toNanos();
    }

    /** Forgets all volumes but those with these ids. */
    void keepOnly(Set<String> volumes) {
        behindSince.keySet().retainAll(volumes);
    }
}
