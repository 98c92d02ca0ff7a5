package dev.covey.runtime.quorum;

/** Whether a member of the Raft group votes. */
public enum VotingRole {
    /** Counts for majorities, may lead. */
    VOTER,
    /** Replicates the log but does not vote. */
    LEARNER
}
