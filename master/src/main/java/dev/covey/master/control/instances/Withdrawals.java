package dev.covey.master.control.instances;

import dev.covey.runtime.time.SingletonTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Since when singletons are confirmed no longer on workers that are heard, by this reign's clock:
 * the next one counts again, which only takes longer. For one thread.
 */
final class Withdrawals {

    private final Map<String, Long> since = new HashMap<>();

    /** Whether all time that it was given before has run out. */
    boolean isOver(String instance, long now) {
        long began = since.computeIfAbsent(instance, _ -> now);
        return Duration.ofNanos(now - began).compareTo(SingletonTimes.PLACED_ANEW) >= 0;
    }

    /** Forgets all but those that are still moving. */
    void keepOnly(Set<String> moving) {
        since.keySet().retainAll(moving);
    }
}
