package dev.covey.master.platform.trash;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.model.Key;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.access.AccessRole;

/** Brings one sort of entry back from the trash. Implementations are pure and thread-safe. */
public interface TrashRestorer {
    /** Returns whether it restores this entry. */
    boolean handles(TrashSpec entry);

    /** Refuses a caller whose role may not create what the entry has. */
    default void requireRole(CommandActor actor) {
        actor.require(AccessRole.OPERATOR);
    }

    /** Plans the restore, and returns the resource that is back, or the operation that brings it back. */
    Key restore(TrashRestore restore);
}
