package dev.covey.model.cluster.access;

import java.util.Optional;
import java.util.stream.Stream;

/** The access role of an administrator or API token. Every role but reseller may read what a viewer may. */
public enum AccessRole {
    ADMIN,
    /** Runs instances and elastic clusters, but nothing that gives root on a node. */
    OPERATOR,
    /** Manages VPN users. */
    SUPPORT,
    VIEWER,
    /** Sees and manages only their own VPN users. */
    RESELLER;

    /** Returns whether this role may do all that the other may. */
    public boolean includes(AccessRole other) {
        return this == other
                || this == ADMIN
                || (other == VIEWER && this != RESELLER)
                || (other == RESELLER && this == SUPPORT);
    }

    /** Returns the role that may do only what both may; empty if there is none. */
    public Optional<AccessRole> limitedTo(AccessRole other) {
        return Stream.of(other, this, VIEWER)
                .filter(role -> includes(role) && other.includes(role))
                .findFirst();
    }
}
