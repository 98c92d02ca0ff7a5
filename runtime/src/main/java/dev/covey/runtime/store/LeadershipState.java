package dev.covey.runtime.store;

import dev.covey.model.Epoch;
import java.util.Optional;

/**
 * The local member's Raft role and the leader that it knows.
 *
 * @param epoch the epoch in which it may act as the active master; present only on the leader, once its claim is
 *     applied
 * @param leader the known leader
 */
public record LeadershipState(Role role, Optional<Epoch> epoch, Optional<String> leader) {

    /** Neither leads nor follows. */
    public static final LeadershipState NONE = new LeadershipState(Role.NONE, Optional.empty(), Optional.empty());

    /** Whether this member is the active master. */
    public boolean isActive() {
        return epoch.isPresent();
    }

    /** A member's role in the Raft group. */
    public enum Role {
        /** Orders the log; active once its claim is applied. */
        LEADER,
        /** Votes and follows. */
        FOLLOWER,
        /** Follows without a vote. */
        LEARNER,
        /** Knows no leader, or is stopped. */
        NONE
    }
}
