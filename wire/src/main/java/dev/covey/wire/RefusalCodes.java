package dev.covey.wire;

/** Codes of the message {@code Refused} that masters and agents both act on. */
public final class RefusalCodes {

    /** Another machine runs as this node: its disk was copied. */
    public static final String DUPLICATE_NODE = "duplicate_node";

    /** The cluster was deleted: the node must stop its work and delete its certificates. */
    public static final String CLUSTER_DELETED = "cluster_deleted";

    private RefusalCodes() {}
}
