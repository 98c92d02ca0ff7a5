package dev.covey.master.cluster.membership.connectivity;

/** The result of connecting back to one port of a joining machine. */
public enum DialBackResult {
    /** The joining machine answered. */
    YES,
    /** No connection: a closed port, a firewall or a wrong address. */
    SILENT,
    /** Another machine answered: it did not know the nonce. */
    ANOTHER,
    /** No connection was attempted, because the address is not allowed. */
    BARRED
}
