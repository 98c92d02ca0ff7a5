package dev.covey.master.platform.api;

/** Determines whether a standby answers an endpoint itself or forwards to the active master. */
public enum ForwardingPolicy {
    /** Any master answers from its own copy of the store. */
    LOCAL,
    /** The active master answers, with live metrics; if it is unreachable, the local master does. */
    LIVE,
    /** Only the active master answers. */
    ACTIVE
}
