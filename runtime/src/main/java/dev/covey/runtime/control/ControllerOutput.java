package dev.covey.runtime.control;

import dev.covey.model.Key;
import dev.covey.model.Kind;

/**
 * Declares rows that a controller may write, so that the engine can enforce a single writer per row.
 *
 * @param prefix the rows' key prefix
 * @param onlyNew whether it only creates rows
 * @param exclusive whether no other controller may claim them
 */
public record ControllerOutput(String prefix, boolean onlyNew, boolean exclusive) {
    /** Allows writing the statuses of a kind. */
    public static ControllerOutput status(Kind kind) {
        return new ControllerOutput(Key.statusPrefix(kind), false, true);
    }

    /** Allows deleting obsolete resources of a kind, which the API creates and updates. */
    public static ControllerOutput removal(Kind kind) {
        return new ControllerOutput(Key.specPrefix(kind), false, true);
    }

    /** Allows creating resources of a kind, in addition to the API. */
    public static ControllerOutput creation(Kind kind) {
        return new ControllerOutput(Key.specPrefix(kind), true, false);
    }

    /** Allows updating specifications that others write too. Each update must expect the revision that it has read. */
    public static ControllerOutput update(Kind kind) {
        return new ControllerOutput(Key.specPrefix(kind), false, false);
    }

    /** Allows writing raw rows under a prefix. */
    public static ControllerOutput rows(String prefix) {
        return new ControllerOutput(prefix, false, true);
    }

    /** Allows writing raw rows under a prefix that others write too. */
    public static ControllerOutput sharedRows(String prefix) {
        return new ControllerOutput(prefix, false, false);
    }

    /** Whether one row could be changed by both. */
    public boolean overlaps(ControllerOutput other) {
        if (!exclusive || !other.exclusive) {
            return false;
        }
        return prefix.startsWith(other.prefix) || other.prefix.startsWith(prefix);
    }
}
