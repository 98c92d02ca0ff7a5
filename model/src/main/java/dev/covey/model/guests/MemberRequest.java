package dev.covey.model.guests;

import java.time.Instant;

/**
 * A user's request to stop, restart or delete an instance of an elastic cluster. The cluster's controller drains the
 * instance first.
 *
 * @param at when it was requested
 */
public record MemberRequest(MemberAction action, Instant at) {

    /** The ways in which a user ends an instance's process. */
    public enum MemberAction {
        DELETE,
        STOP,
        RESTART
    }
}
