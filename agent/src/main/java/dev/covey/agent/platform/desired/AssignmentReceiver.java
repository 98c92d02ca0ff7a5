package dev.covey.agent.platform.desired;

import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Assignments;
import dev.covey.wire.v1.Item;
import java.util.HashMap;
import java.util.Map;

/**
 * Applies the assignment messages of one session to the desired state. It reassembles chunked full sets and detects
 * gaps between deltas. Not thread-safe.
 */
public final class AssignmentReceiver {

    /** The outcome of processing a message. */
    public enum Result {
        /** The message was applied. */
        APPLIED,
        /** More chunks of a full set will follow. */
        PARTIAL,
        /** A message was missed: the agent must request the full set. */
        GAP,
        /** The set exceeds the size limit: the session must be closed. */
        TOO_LARGE
    }

    /** The maximum number of items on a node. */
    public static final int MAX_ITEMS = 1_000_000;

    private final DesiredState desired;
    private final Map<String, Item> building = new HashMap<>();

    /** Creates a receiver for one session. */
    public AssignmentReceiver(DesiredState desired) {
        this.desired = desired;
    }

    /** Processes a message. */
    public Result receive(Assignments message) {
        return message.getFull() ? full(message) : delta(message);
    }

    private Result full(Assignments message) {
        message.getSetList().forEach(item -> building.put(item.getKey(), item));
        if (building.size() > MAX_ITEMS) {
            building.clear();
            return Result.TOO_LARGE;
        }
        if (message.getMore()) {
            return Result.PARTIAL;
        }
        boolean fits = desired.replace(building, SetHash.from(message.getResultsIn()));
        building.clear();
        return fits ? Result.APPLIED : Result.GAP;
    }

    private Result delta(Assignments message) {
        if (!building.isEmpty()) {
            building.clear();
            return Result.GAP;
        }
        if (desired.size() + message.getSetCount() > MAX_ITEMS) {
            return Result.TOO_LARGE;
        }
        boolean fits = desired.change(
                message.getSetList(),
                message.getRemoveList(),
                SetHash.from(message.getAppliesTo()),
                SetHash.from(message.getResultsIn()));
        return fits ? Result.APPLIED : Result.GAP;
    }
}
