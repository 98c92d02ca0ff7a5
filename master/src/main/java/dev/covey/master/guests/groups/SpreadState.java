package dev.covey.master.guests.groups;

import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The rebalancing state of an elastic cluster. It is stored so that the next master can continue.
 *
 * @param move the move in progress
 * @param avoided ids of workers on which a new instance recently failed, and until when they are chosen last
 */
public record SpreadState(Optional<Move> move, Map<String, Instant> avoided) {

    /** Nothing moves and no worker is avoided. */
    public static final SpreadState NONE = new SpreadState(Optional.empty(), Map.of());

    /**
     * The replacement of one healthy instance.
     *
     * @param instance id of the instance that leaves once its replacement is healthy
     * @param target id of the worker that is expected to get the replacement
     */
    public record Move(String instance, String target, Instant since) {}

    /** Copies the map. */
    public SpreadState {
        avoided = Collections.unmodifiableMap(new TreeMap<>(avoided));
    }

    /** Whether this instance is being moved. */
    public boolean isMoving(String instance) {
        return move.filter(m -> m.instance().equals(instance)).isPresent();
    }
}
