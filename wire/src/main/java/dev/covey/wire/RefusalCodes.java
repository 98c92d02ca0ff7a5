package dev.covey.wire;

/** Codes of the message {@code Refused} that masters and agents both act on. */
public final class RefusalCodes {

    /** Another machine runs as this node: its disk was copied. */
    public static final String DUPLICATE_NODE = "duplicate_node";

    /** The cluster was deleted: the node must stop its work and delete its certificates. */
    public static final String CLUSTER_DELETED = "cluster_deleted";

    /** The node was removed: it must stop its work and erase its secrets. */
    public static final String REMOVED = "removed";

    /** A recovery or restore went on without the node, which may hold the only copy of some data. */
    public static final String LEFT_OUTSIDE = "left_outside";

    private RefusalCodes() {}
}
