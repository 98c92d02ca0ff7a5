package dev.covey.runtime.quorum;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A snapshot of the Raft group, as seen by one member.
 *
 * @param self that member's node id
 * @param leader the known leader
 * @param term the Raft term
 * @param applied the last log index that it has applied
 * @param committed the last log index that it knows to be committed
 * @param members voters first, then by node id; empty if it was never added
 * @param changing whether a membership change is in progress
 */
public record QuorumView(
        String self,
        Optional<String> leader,
        long term,
        long applied,
        long committed,
        List<QuorumMember> members,
        boolean changing) {

    /** Copies the list. */
    public QuorumView {
        members = List.copyOf(members);
    }

    /** Returns the member with the given node id. */
    public Optional<QuorumMember> member(String node) {
        return members.stream().filter(m -> m.node().equals(node)).findFirst();
    }

    /** The members that vote. */
    public List<QuorumMember> voters() {
        return members.stream().filter(QuorumMember::votes).toList();
    }

    /** The group as it would be without a node. */
    public QuorumView without(String node) {
        List<QuorumMember> others =
                members.stream().filter(m -> !m.node().equals(node)).toList();
        return new QuorumView(self, leader, term, applied, committed, others, changing);
    }

    /** Returns whether a member takes part in the group. */
    public boolean isReachable(QuorumMember member) {
        return member.health() == MemberHealth.REACHABLE;
    }

    /**
     * Returns the group's fault tolerance.
     *
     * @param zones maps a node to its zone; empty if it has none
     */
    public FaultTolerance tolerance(UnaryOperator<String> zones) {
        return new FaultTolerance(voters().stream()
                .map(m -> new FaultTolerance.Vote(zones.apply(m.node()), isReachable(m)))
                .toList());
    }
}
