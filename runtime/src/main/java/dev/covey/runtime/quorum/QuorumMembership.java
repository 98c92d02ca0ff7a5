package dev.covey.runtime.quorum;

import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Reads and changes the membership of the Raft group. Thread-safe and non-blocking.
 *
 * <p>Changes must be made on the leader, one at a time, and are idempotent. They fail with a {@code ProblemException}:
 * {@code Conflict} with code {@code not_leader}, {@code quorum_changing}, {@code quorum_unsafe}, {@code not_caught_up}
 * or {@code unknown_member}; {@code Unavailable} if the affected member did not respond; {@code Unknown} if the outcome
 * is unknown, in which case check {@link #view()}.
 */
public interface QuorumMembership {

    /** Returns the local member's current view of the group. */
    QuorumView view();

    /** Adds a non-voting member. The node starts its replica when it learns of the change. */
    CompletionStage<Void> addLearner(String node);

    /** Returns whether a member has nearly caught up with the log. Always false except on the leader. */
    boolean caughtUp(String node);

    /** Promotes learners to voters in quick succession, in this order. All must have caught up. */
    CompletionStage<Void> promote(List<String> nodes);

    /**
     * Removes a member. Fails for the leader (transfer first), or if the remaining reachable voters would not be a
     * majority.
     */
    CompletionStage<Void> remove(String node);

    /**
     * Transfers leadership to another voter and completes when it leads. Writes wait meanwhile; unsubmitted ones fail
     * as not leader.
     */
    CompletionStage<Void> transferLeadership(String node);
}
