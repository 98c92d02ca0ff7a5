package dev.covey.agent.platform.session;

/** Receives the role that the cluster assigns to this node. Called on the session's thread. */
@FunctionalInterface
public interface RoleAssignmentListener {

    /**
     * Handles an assignment, which the active master sends after confirming its leadership. Must not block.
     *
     * @param master whether this node should be a master
     * @param member whether it may still be in the Raft group; it must keep its database until it is not
     */
    void onAssigned(boolean master, boolean member);
}
