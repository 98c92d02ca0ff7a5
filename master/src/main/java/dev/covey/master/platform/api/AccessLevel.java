package dev.covey.master.platform.api;

/** The authorization that an API endpoint requires. */
public enum AccessLevel {
    /** No authentication required. */
    PUBLIC,
    /** Loopback clients and authenticated callers. */
    NEARBY,
    /** Any authenticated caller, even one who must change their password. */
    OWN,
    /** Administrators, viewers, and nodes of this cluster that show their certificate. */
    MEMBER,
    /** Administrators and viewers. */
    VIEWER,
    /** Administrators. */
    ADMIN
}
