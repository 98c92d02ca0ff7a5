package dev.covey.master.cluster.membership;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A group whose members a test seats. */
public final class FakeQuorum implements QuorumMembership {
    public final Map<String, VotingRole> votingRoles = new TreeMap<>();
    public String leader;

    /** Whether a change is in progress, during which the group refuses a transfer. */
    public boolean changing;

    public FakeQuorum(String leader) {
        this.leader = leader;
        votingRoles.put(leader, VotingRole.VOTER);
    }

    @Override
    public QuorumView view() {
        List<QuorumMember> members = votingRoles.entrySet().stream()
                .map(e -> member(e.getKey(), e.getValue()))
                .toList();
        return new QuorumView(leader, Optional.of(leader), 1, 1, 1, members, changing);
    }

    private QuorumMember member(String node, VotingRole role) {
        return new QuorumMember(
                PeerSpec.of(node, new HostPort(node + ".example", 8445)),
                role,
                node.equals(leader),
                OptionalLong.of(0),
                Optional.of(Duration.ZERO),
                MemberHealth.REACHABLE);
    }

    @Override
    public boolean caughtUp(String node) {
        return votingRoles.containsKey(node);
    }

    @Override
    public CompletionStage<Void> transferLeadership(String node) {
        if (changing) {
            return CompletableFuture.failedStage(
                    new ProblemException(new Problem.Conflict("quorum_changing", "Another change is in progress.")));
        }
        leader = node;
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> addLearner(String node) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> promote(List<String> nodes) {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<Void> remove(String node) {
        throw new UnsupportedOperationException();
    }
}
