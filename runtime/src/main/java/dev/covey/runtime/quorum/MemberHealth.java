package dev.covey.runtime.quorum;

/** Whether a member takes part in the Raft group. It is the only source for counting votes. */
public enum MemberHealth {
    /** It answers, and its database runs. */
    REACHABLE,
    /** It answers, but its disk has not completed a write for an election timeout. */
    DISK_STALLED,
    /** It does not answer, or its database does not run. */
    UNREACHABLE
}
