package dev.covey.model.cluster.nodes;

/** The roles that a node can have in the cluster. */
public enum NodeRole {
    MASTER,
    WORKER,
    WITNESS,
    /** Combined with {@link #MASTER}: a remote master that replicates the database but never votes. */
    OBSERVER;

    /** Returns whether nodes with this role hold the database and may be voters. */
    public boolean mayVote() {
        return this != WORKER;
    }
}
