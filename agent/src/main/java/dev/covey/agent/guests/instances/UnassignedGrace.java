package dev.covey.agent.guests.instances;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Delays the deletion of unassigned data until the worker has been connected to a master for a while. Lost or outdated
 * assignments must not destroy data. Not thread-safe.
 */
public final class UnassignedGrace {

    private static final Duration GRACE = Duration.ofSeconds(10);

    private final BooleanSupplier connected;
    private final Map<String, Long> since = new HashMap<>();

    /** Creates a tracker that asks {@code connected} whether a master answers. */
    public UnassignedGrace(BooleanSupplier connected) {
        this.connected = connected;
    }

    /** Returns those of the currently unassigned ids whose grace period is over. */
    public List<String> expired(Set<String> unassigned, long now) {
        if (!connected.getAsBoolean()) {
            since.clear();
            return List.of();
        }
        since.keySet().retainAll(unassigned);
        return unassigned.stream()
                .sorted()
                .filter(id -> now - since.computeIfAbsent(id, _ -> now) >= GRACE.toNanos())
                .toList();
    }
}
