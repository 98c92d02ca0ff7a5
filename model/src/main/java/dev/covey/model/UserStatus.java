package dev.covey.model;

import java.time.Instant;

/**
 * The access state of a VPN user, written by the access controller.
 *
 * @param since cluster time of the last state change
 */
public record UserStatus(State state, Instant since) implements ResourceStatus {

    /** Returns a user's state. Most users never have another than active, so that needs no stored status. */
    public static State stateOf(Resource<UserSpec, UserStatus> user) {
        return user.status().map(UserStatus::state).orElse(State.ACTIVE);
    }

    /** Whether a user may use the service, and if not, why. */
    public enum State {
        ACTIVE,
        DISABLED,
        LIMITED,
        EXPIRED
    }
}
