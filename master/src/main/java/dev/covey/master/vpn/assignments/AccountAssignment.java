package dev.covey.master.vpn.assignments;

import dev.covey.master.platform.dispatch.NodeAssignments;
import dev.covey.master.platform.dispatch.SharedAssignments;
import dev.covey.wire.SetHash;

/**
 * An account that is assigned to the VPN cores of some workers. It is either a user's own account or the account of an
 * imported secret.
 */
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
