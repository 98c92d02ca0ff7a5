package dev.covey.wire;

/** The names of the firewall's address sets that both masters and agents know. */
public final class FirewallSets {

    /** The built-in set of all nodes' addresses. */
    public static final String NODES = "+nodes";

    private FirewallSets() {}
}
