package dev.covey.agent.platform.desired;

import dev.covey.wire.AccountNumbers;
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

    /** The hash of the items that a session with only users leaves out of its own hashes. */
    private SetHash kept = SetHash.EMPTY;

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
        SetHash expected = SetHash.from(message.getResultsIn());
        boolean fits = message.getUsersOnly() ? replaceUsers(expected) : desired.replace(building, expected);
        building.clear();
        return fits ? Result.APPLIED : Result.GAP;
    }

    private boolean replaceUsers(SetHash expected) {
        Map<String, Item> users = desired.withPrefix(AccountNumbers.ITEM_PREFIX).items();
        SetHash before = DesiredState.hashOf(users.values());
        kept = desired.hash().xor(before);
        // A key in both lists is set.
        return changeUsers(building.values(), users.keySet(), before, expected);
    }

    private boolean changeUsers(Iterable<Item> set, Iterable<String> remove, SetHash from, SetHash to) {
        return desired.changeWithoutConfirming(set, remove, from.xor(kept), to.xor(kept));
    }

    private Result delta(Assignments message) {
        if (!building.isEmpty()) {
            building.clear();
            return Result.GAP;
        }
        if (desired.size() + message.getSetCount() > MAX_ITEMS) {
            return Result.TOO_LARGE;
        }
        SetHash from = SetHash.from(message.getAppliesTo());
        SetHash to = SetHash.from(message.getResultsIn());
        boolean fits = message.getUsersOnly()
                ? changeUsers(message.getSetList(), message.getRemoveList(), from, to)
                : desired.change(message.getSetList(), message.getRemoveList(), from, to);
        return fits ? Result.APPLIED : Result.GAP;
    }
}
