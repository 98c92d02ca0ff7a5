package dev.covey.runtime.quorum;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member of the Raft group, as seen by the local member.
 *
 * @param leads whether it is the known leader
 * @param lag number of log entries that it is behind
 * @param lastContact time since the local member last heard from it; zero for the local member
 * @param health the leader's verdict, or the local member's own while there is no leader
 */
public record QuorumMember(
        PeerSpec peer,
        VotingRole votingRole,
        boolean leads,
        OptionalLong lag,
        Optional<Duration> lastContact,
        MemberHealth health) {

    /** Members poll each other at least once a second. */
    private static final Duration MISSED_POLL = Duration.ofMillis(1500);

    /** Its node id. */
    public String node() {
        return peer.node();
    }

    /** Whether it votes. */
    public boolean votes() {
        return votingRole == VotingRole.VOTER;
    }

    /** Whether its disk completes no writes, or it has stopped answering the local member. */
    public boolean isStalled() {
        return health == MemberHealth.DISK_STALLED
                || lastContact
                        .filter(silence -> silence.compareTo(MISSED_POLL) > 0)
                        .isPresent();
    }
}
