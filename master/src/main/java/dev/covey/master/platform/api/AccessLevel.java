package dev.covey.master.platform.api;

import dev.covey.model.cluster.access.AccessRole;

/** The authorization that an API endpoint requires. */
public enum AccessLevel {
    /** No authentication required. */
    PUBLIC,

    /** Any authenticated caller, even one who must change their password or set up a second factor. */
    OWN,
    /** Every role but reseller, and nodes of this cluster that present their certificate. */
    MEMBER,
    /** Every role; resellers only where {@link ApiEndpoint#admitsResellers} holds. */
    VIEWER,
    /** The roles support and admin. */
    SUPPORT,
    /** The roles operator and admin. */
    OPERATOR,
    /** The roles support, operator and admin. The endpoint decides by what a request is about. */
    WRITER,
    /** The role admin. */
    ADMIN;

    /** Returns the role that an authenticated caller needs. */
    public AccessRole role() {
        return switch (this) {
            case PUBLIC, OWN, MEMBER, VIEWER -> AccessRole.VIEWER;
            case SUPPORT, WRITER -> AccessRole.SUPPORT;
            case OPERATOR -> AccessRole.OPERATOR;
            case ADMIN -> AccessRole.ADMIN;
        };
    }

    /** The same for a caller with this role. */
    public AccessRole roleFor(AccessRole caller) {
        return this == WRITER && caller == AccessRole.OPERATOR ? caller : role();
    }
}
