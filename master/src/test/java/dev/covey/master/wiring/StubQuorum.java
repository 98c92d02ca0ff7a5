package dev.covey.master.wiring;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** A group that says what a test tells it. */
public final class StubQuorum implements QuorumMembership {

    /** Nodes that the lead was handed to. */
    public final List<String> transfers = new ArrayList<>();

    private final String self;
    private final List<String> standbys = new CopyOnWriteArrayList<>();
    private volatile boolean deposed;

    /** A group of one, which leads. */
    public StubQuorum(String self) {
        this.self = self;
    }

    /** Another voter. */
    public StubQuorum standby(String node) {
        standbys.add(node);
        return this;
    }

    /** From now on another one leads, which the view does not show yet. */
    public void depose() {
        deposed = true;
    }

    @Override
    public QuorumView view() {
        List<QuorumMember> members = new ArrayList<>();
        members.add(member(self, true));
        standbys.forEach(s -> members.add(member(s, false)));
        return new QuorumView(self, Optional.of(self), 4, 10, 10, members, false);
    }

    private static QuorumMember member(String node, boolean leads) {
        return new QuorumMember(
                PeerSpec.of(node, new HostPort("127.0.0.1", 8445)),
                VotingRole.VOTER,
                leads,
                OptionalLong.of(0),
                Optional.of(Duration.ZERO),
                MemberHealth.REACHABLE);
    }

    @Override
    public CompletionStage<Void> transferLeadership(String node) {
        if (deposed) {
            return CompletableFuture.failedStage(
                    new ProblemException(new Problem.Conflict("not_leader", "It leads no more.")));
        }
        transfers.add(node);
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> addLearner(String node) {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public boolean caughtUp(String node) {
        return true;
    }

    @Override
    public CompletionStage<Void> promote(List<String> nodes) {
        return CompletableFuture.completedStage(null);
    }

    @Override
    public CompletionStage<Void> remove(String node) {
        return CompletableFuture.completedStage(null);
    }
}
