package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.platform.dispatch.SharedAssignments;
import dev.covey.wire.SetHash;

/** An account in the cores of some workers: a user's own, or that of an imported secret. */
sealed interface AccountAssignment extends SharedAssignments.SharedItem permits UserAssignment, ImportedAssignment {
    AccessGroupKey access();

    /** Whether nodes are told of it. */
    boolean allowed();

    /** The hash of its item. */
    SetHash hash();

    @Override
    default SetHash shareOf(NodeAssignments node) {
        return allowed() && access().reaches(node) ? hash() : SetHash.EMPTY;
    }
}
