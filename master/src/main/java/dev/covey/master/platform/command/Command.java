package dev.covey.master.platform.command;

import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import java.util.Set;

/** A requested change to the cluster, with its input. It is pure: it reads only its context and returns a plan. */
public interface Command {

    /** Returns the kind of resource it affects. */
    Kind kind();

    /** Returns the audit verb, such as {@code create}. */
    String verb();

    /** Validates the command and plans its changes. Rejects it by throwing {@link dev.covey.model.ProblemException}. */
    CommandPlan plan(CommandContext context);

    /** Returns false for frequent writes by nodes, which would displace the audit log. */
    default boolean isAudited() {
        return true;
    }

    /** Returns whether it keeps the cluster running or reachable, and so may add data when the store is full. */
    default boolean isEssential() {
        return Set.of(
                        CoreKinds.CLUSTER,
                        CoreKinds.NODE,
                        CoreKinds.JOIN_STRING,
                        CoreKinds.ADMIN,
                        CoreKinds.TOKEN,
                        CoreKinds.OPERATION)
                .contains(kind());
    }

    /** Returns true if it changes an unreadable row. The guards cannot judge that, so the command checks everything. */
    default boolean isRepair() {
        return false;
    }

    /** Returns the audit action, such as {@code user.create}. */
    default String action() {
        return kind().word() + "." + verb();
    }
}
