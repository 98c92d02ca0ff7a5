package dev.covey.master.cluster.membership.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.quorum.MemberHealth;
import dev.covey.runtime.quorum.PeerSpec;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class QuorumControllerTest {
    /** A group that does what it is told; the test says who has caught up. */
    private static final class Group implements QuorumMembership {
        final Map<String, QuorumMember> members = new TreeMap<>();
        final Set<String> caughtUp = new HashSet<>();

        void set(String node, VotingRole votingRole, HostPort... addresses) {
            PeerSpec peer = new PeerSpec(node, List.of(addresses));
            boolean leads = node.equals("m1");
            members.put(
                    node,
                    new QuorumMember(
                            peer, votingRole, leads, OptionalLong.empty(), Optional.empty(), MemberHealth.REACHABLE));
        }

        @Override
        public QuorumView view() {
            return new QuorumView("m1", Optional.of("m1"), 1, 1, 1, List.copyOf(members.values()), false);
        }

        @Override
        public boolean caughtUp(String node) {
            return caughtUp.contains(node);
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

        @Override
        public CompletionStage<Void> transferLeadership(String node) {
            throw new UnsupportedOperationException();
        }
    }

    private final Group group = new Group();
    private final EngineFixture bench = new EngineFixture(new QuorumController(group));

    private static HostPort at(String node) {
        return new HostPort(node + ".example", 8445);
    }

    @BeforeEach
    void oneMaster() {
        master("m1");
        group.set("m1", VotingRole.VOTER, at("m1"));
    }

    private void master(String id) {
        node(id, NodeRole.MASTER);
    }

    private void node(String id, NodeRole role) {
        bench.seed.node(id, role);
        bench.seed.status(CoreKinds.NODE, id, new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "", List.of()));
        bench.settle();
    }

    private void learner(String id) {
        learner(id, NodeRole.MASTER);
    }

    private void learner(String id, NodeRole role) {
        node(id, role);
        group.set(id, VotingRole.LEARNER, at(id));
        group.caughtUp.add(id);
    }

    private List<String> asked() {
        return bench.started.stream().map(s -> words(s.effect().id())).toList();
    }

    private static String words(String id) {
        return id.replaceFirst("quorum \\S+ \\d+ ", "");
    }

    private void done() {
        bench.started.getLast().end().complete("");
        bench.settle();
    }

    @Test
    void aSingleMasterIsLeftAloneAndNothingIsWritten() {
        long before = bench.store.view().revision();
        bench.pass(Duration.ofMinutes(20));

        assertThat(bench.started).isEmpty();
        assertThat(bench.store.view().revision()).isEqualTo(before);
    }

    @Test
    void aSecondMasterGetsItsVoteTogetherWithAWitness() {
        learner("a-witness", NodeRole.WITNESS);
        assertThat(asked()).doesNotContain("promote a-witness");
        learner("m2");
        bench.pass(Duration.ofMinutes(1));
        assertThat(asked()).contains("promote a-witness and m2");
    }

    @Test
    void aSlowLearnerIsPromotedAfterAFastOne() {
        learner("m2");
        bench.seed.status(
                CoreKinds.NODE,
                "m2",
                new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "It is throttled.", "", List.of()));
        learner("m3");
        var nodes = new Resources(bench.store.view()).list(CoreKinds.NODE);
        assertThat(new QuorumPolicy(group.view(), nodes, Set.of(), group::caughtUp).next())
                .contains(new QuorumChange.Promote(List.of("m3", "m2")));
    }

    @Test
    void anObserverNeverGetsAVote() {
        learner("an-observer");
        bench.seed.change(
                CoreKinds.NODE, "an-observer", spec -> spec.withRoles(Set.of(NodeRole.MASTER, NodeRole.OBSERVER)));
        learner("m2");
        bench.pass(Duration.ofMinutes(1));
        assertThat(asked()).noneMatch(change -> change.startsWith("promote"));
        learner("m3");
        bench.pass(Duration.ofMinutes(1));
        assertThat(asked()).contains("promote m2 and m3");
    }

    @Test
    void mastersGetTheirVotesBeforeAWitness() {
        learner("a-witness", NodeRole.WITNESS);
        node("m2", NodeRole.MASTER);
        node("m3", NodeRole.MASTER);
        group.set("m2", VotingRole.LEARNER, at("m2"));
        group.set("m3", VotingRole.LEARNER, at("m3"));
        group.caughtUp.addAll(Set.of("m2", "m3"));
        bench.pass(Duration.ofMinutes(1));
        assertThat(asked()).contains("promote m2 and m3");
    }

    @Test
    void aSecondMasterComesInAsALearnerAndDoesNotVote() {
        master("m2");
        assertThat(asked()).containsExactly("admit m2");

        group.set("m2", VotingRole.LEARNER, at("m2"));
        group.caughtUp.add("m2");
        done();
        bench.pass(Duration.ofSeconds(30));

        assertThat(bench.started).hasSize(1);
        assertThat(bench.store.view().list("e/")).isEmpty();
    }

    @Test
    void aNodeThatIsNotReadyIsNotAdmitted() {
        bench.seed.node("m2", NodeRole.MASTER);
        bench.pass(Duration.ofSeconds(30));

        assertThat(bench.started).isEmpty();
    }

    @Test
    void twoLearnersArePromotedTogetherOnceBothHaveCaughtUp() {
        learner("m2");
        learner("m3");
        group.caughtUp.remove("m3");
        bench.pass(Duration.ofSeconds(3));
        int before = bench.started.size();

        group.caughtUp.add("m3");
        bench.pass(Duration.ofSeconds(3));

        assertThat(asked().subList(before, asked().size())).containsExactly("promote m2 and m3");
    }

    @Test
    void aFourthMasterStandsByUntilAFifthIsThere() {
        for (String id : List.of("m2", "m3")) {
            learner(id);
            group.set(id, VotingRole.VOTER, at(id));
        }
        learner("m4");
        bench.pass(Duration.ofSeconds(5));
        int before = bench.started.size();
        learner("m5");
        bench.pass(Duration.ofSeconds(5));

        assertThat(asked().subList(before, asked().size())).contains("promote m4");
    }

    @Test
    void theSuccessorInASwapIsPromotedBesideTheActiveMaster() {
        learner("m2");
        bench.pass(Duration.ofSeconds(5));
        assertThat(bench.started).hasSize(1);

        bench.seed.create("o", OperationSpec.of(OperationSpec.MASTER_SWAP, "", "a", OperationSpec.swap("m2", "m1")));
        bench.seed.status(
                CoreKinds.OPERATION,
                "o",
                new OperationStatus(OperationStatus.State.RUNNING, 1, List.of(), List.of(), ""));
        bench.pass(Duration.ofSeconds(5));
        assertThat(asked()).endsWith("promote m2");
    }

    @Test
    void aRemovedMasterLeavesTheRaftGroup() {
        learner("m2");
        learner("m3");
        int before = bench.started.size();
        bench.seed.delete(CoreKinds.NODE, "m3");
        bench.settle();

        assertThat(asked().subList(before, asked().size())).contains("remove m3");
    }

    @Test
    void anActiveMasterThatLosesItsRoleTransfersLeadership() {
        for (String id : List.of("m2", "m3")) {
            learner(id);
            group.set(id, VotingRole.VOTER, at(id));
        }
        bench.seed.change(CoreKinds.NODE, "m1", n -> n.withRoles(Set.of(NodeRole.WORKER)));
        bench.settle();

        assertThat(asked().getLast()).startsWith("hand over to m");
    }

    @Test
    void aRefusedChangeIsRetriedAndReportedOnce() {
        master("m2");
        for (int i = 0; i < 3; i++) {
            bench.started
                    .getLast()
                    .end()
                    .completeExceptionally(
                            new ProblemException(new Problem.Conflict("not_running", "It does not answer.")));
            bench.pass(Duration.ofSeconds(70));
        }

        assertThat(asked()).hasSizeGreaterThanOrEqualTo(3).containsOnly("admit m2");
        assertThat(bench.resources().list(CoreKinds.EVENT))
                .extracting(e -> e.spec().reason())
                .containsExactly("quorum_change_failed");
    }

    @Test
    void theNextLeaderRepeatsAPendingChange() {
        master("m2");
        bench.newTerm();

        assertThat(asked()).containsExactly("admit m2", "admit m2");
        assertThat(bench.started.getLast().scope().epoch().term()).isEqualTo(2);
    }

    @Test
    void oneOfTwoVotersIsRemovedUnlessAThirdIsJoining() {
        learner("m2");
        master("m3");
        group.set("m2", VotingRole.VOTER, at("m2"));
        group.set("m3", VotingRole.LEARNER, at("m3"));
        bench.pass(Duration.ofSeconds(11));
        assertThat(asked()).doesNotContain("remove m2");

        group.members.remove("m3");
        bench.seed.delete(CoreKinds.NODE, "m3");
        bench.pass(Duration.ofSeconds(11));
        assertThat(asked()).endsWith("remove m2");
    }
}
