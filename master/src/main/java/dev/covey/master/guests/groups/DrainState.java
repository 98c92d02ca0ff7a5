package dev.covey.master.guests.groups;

import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * The members of an elastic cluster that are out of service for a restart, a stop or a snapshot, but stay members.
 *
 * @param suspended the time since which each instance has received no new connections, by instance id
 * @param ready ids of the instances that may be interrupted now
 */
public record DrainState(Map<String, Instant> suspended, Set<String> ready) {

    /** All members are in service. */
    public static final DrainState NONE = new DrainState(Map.of(), Set.of());

    /** Copies the collections. */
    public DrainState {
        suspended = Map.copyOf(suspended);
        ready = Set.copyOf(ready);
    }
}
