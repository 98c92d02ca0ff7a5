package dev.covey.model;

/** The access role of an administrator or API token. Every role may read what a viewer may. */
public enum AccessRole {
    ADMIN,
    /** Runs instances and elastic clusters, but nothing that gives root on a node. */
    OPERATOR,
    /** Manages VPN users. */
    SUPPORT,
    VIEWER;

    /** Returns whether this role may do all that the other may. */
    public boolean includes(AccessRole other) {
        return this == other || this == ADMIN || other == VIEWER;
    }

    /** Returns the role that may do only what both may. */
    public AccessRole limitedTo(AccessRole other) {
        if (includes(other)) {
            return other;
        }
        return other.includes(this) ? this : VIEWER;
    }
}
