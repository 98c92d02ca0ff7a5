package dev.covey.wire;

/** Codes of the message {@code Refused} that masters and agents both act on. */
public final class RefusalCodes {

    /** Another machine runs as this node: its disk was copied. */
    public static final String DUPLICATE_NODE = "duplicate_node";

    private RefusalCodes() {}
}
