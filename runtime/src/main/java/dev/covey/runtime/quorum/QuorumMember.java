package dev.covey.runtime.quorum;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member of the Raft group, as seen by the local member. Only the leader knows lag and last contact.
 *
 * @param leads whether it is the known leader
 * @param lag number of log entries that it is behind
 * @param lastContact time since the leader last heard from it; zero for the leader itself
 * @param health the leader's verdict, or the local member's own while there is no leader
 */
public record QuorumMember(
        PeerSpec peer,
        VotingRole votingRole,
        boolean leads,
        OptionalLong lag,
        Optional<Duration> lastContact,
        MemberHealth health) {

    /** Its node id. */
    public String node() {
        return peer.node();
    }

    /** Whether it votes. */
    public boolean votes() {
        return votingRole == VotingRole.VOTER;
    }
}
