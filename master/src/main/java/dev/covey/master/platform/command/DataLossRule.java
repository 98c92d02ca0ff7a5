package dev.covey.master.platform.command;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/**
 * Recognizes the changes that destroy users' data. A rule sees only the rows before and after a change, so it applies
 * to every command that makes this change. Each feature that stores users' data declares its rules.
 *
 * @param prefix the rule is asked about each row with this prefix that is written or deleted
 */
public record DataLossRule(String prefix, Finder finder) {

    /** Creates a rule about the specifications of one kind of resource. */
    public DataLossRule(Kind kind, Finder finder) {
        this(Key.specPrefix(kind), finder);
    }
    /** Finds the losses of one change. It must be pure and thread-safe. */
    @FunctionalInterface
    public interface Finder {
        /**
         * Returns one sentence for each disk, volume, snapshot or backup that is lost, now or as a later consequence.
         *
         * @param id of the changed resource, which may be missing before or after the change
         */
        Stream<String> losses(String id, Resources before, Resources after);
    }
}
