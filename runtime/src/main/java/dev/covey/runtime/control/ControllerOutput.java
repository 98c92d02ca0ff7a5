package dev.covey.runtime.control;

import dev.covey.model.Key;
import dev.covey.model.Kind;

/**
 * Declares rows that a controller may write, so that the engine can enforce a single writer per row.
 *
 * @param prefix the rows' key prefix
 * @param onlyNew whether it only creates rows, which other writers may do as well
 */
public record ControllerOutput(String prefix, boolean onlyNew) {
    /** Allows writing the statuses of a kind. */
    public static ControllerOutput status(Kind kind) {
        return new ControllerOutput(Key.statusPrefix(kind), false);
    }

    /** Allows deleting obsolete resources of a kind, which the API creates and updates. */
    public static ControllerOutput removal(Kind kind) {
        return new ControllerOutput(Key.specPrefix(kind), false);
    }

    /** Allows creating resources of a kind, in addition to the API. */
    public static ControllerOutput creation(Kind kind) {
        return new ControllerOutput(Key.specPrefix(kind), true);
    }

    /** Allows writing raw rows under a prefix. */
    public static ControllerOutput rows(String prefix) {
        return new ControllerOutput(prefix, false);
    }

    /** Whether one row could be changed by both. */
    public boolean overlaps(ControllerOutput other) {
        if (onlyNew || other.onlyNew) {
            return false;
        }
        return prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix);
    }
}
