package dev.covey.simulation.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.store.LeaderClaim;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The group as one member sees it. For one thread. */
public final class SimulatedQuorum implements QuorumMembership {

    private static final Duration TIME = Duration.ofMillis(50);

    private final String self;
    private final SimulatedRaftGroup group;
    private boolean changing;

    /** One member's view of the quorum. */
    public SimulatedQuorum(String self, SimulatedRaftGroup group) {
        this.self = self;
        this.group = group;
    }

    @Override
    public QuorumView view() {
        Optional<LeaderClaim> claim = LeaderClaim.of(group.cluster().state(self));
        boolean member = group.votingRole(self).isPresent();
        return new QuorumView(
                self,
                group.leader(),
                claim.map(c -> c.epoch().term()).orElse(0L),
                0,
                0,
                member ? group.members().stream().map(this::member).toList() : List.of(),
                changing);
    }

    private QuorumMember member(String name) {
        return new QuorumMember(
                new PeerSpec(name, group.addresses(name)),
                group.votingRole(name).orElseThrow(),
                group.leader().equals(Optional.of(name)),
                OptionalLong.of(0),
                Optional.of(Duration.ZERO),
                group.answers(name, group.leader().orElse(self)) ? MemberHealth.REACHABLE : MemberHealth.UNREACHABLE);
    }

    @Override
    public boolean caughtUp(String node) {
        return group.decides(self) && group.caughtUp(node);
    }

    @Override
    public CompletionStage<Void> transferLeadership(String node) {
        return change(Set.of(node), () -> group.leadIfAble(node));
    }

    @Override
    public CompletionStage<Void> addLearner(String node) {
        return change(Set.of(node), () -> group.votingRole(node, VotingRole.LEARNER));
    }

    @Override
    public CompletionStage<Void> promote(List<String> nodes) {
        return change(
                Set.copyOf(nodes),
                () -> new TreeSet<>(nodes).forEach(node -> group.votingRole(node, VotingRole.VOTER)));
    }

    @Override
    public CompletionStage<Void> remove(String node) {
        return change(Set.of(), () -> group.unseat(node));
    }

    /** Takes a moment; then it happens if this member still decides and those concerned answer. */
    private CompletionStage<Void> change(Set<String> concerned, Runnable what) {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        changing = true;
        group.agenda().after(TIME, self, () -> {
            changing = false;
            end(answer, concerned, what);
        });
        return answer;
    }

    private void end(CompletableFuture<Void> answer, Set<String> concerned, Runnable what) {
        if (!group.decides(self)) {
            answer.completeExceptionally(new ProblemException(new Problem.Unknown("a change of the group")));
        } else if (concerned.stream().allMatch(node -> group.answers(node, self))) {
            what.run();
            answer.complete(null);
        } else {
            answer.completeExceptionally(new ProblemException(new Problem.Unavailable(
                    "No answer from " + String.join(", ", new TreeSet<>(concerned)) + ".", TIME)));
        }
    }
}
