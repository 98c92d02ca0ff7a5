package dev.covey.master.cluster.membership.masters;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.membership.FakeQuorum;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.ResourceCache;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The group follows the roles as its controller has it do, while the job waits. */
final class SwapJobTest {

    private final FakeQuorum group = new FakeQuorum("m1");
    private final JobRegistry[] jobs = new JobRegistry[1];
    private final EngineFixture bench = bench();
    private boolean follows = true;
    private Runnable duringPause = () -> {};

    private EngineFixture bench() {
        return new EngineFixture(
                new OperationsController(new JobRegistry(List.of(new JobDescriptor(OperationSpec.MASTER_SWAP)))));
    }

    @BeforeEach
    void begin() {
        CommandRunner commands =
                new CommandRunner(bench.store, bench.clock, new SeededIdGenerator(2), new ResourceCache());
        jobs[0] = new JobRegistry(List.of(SwapJob.swap(
                new SwapJob.Dependencies(commands, group, new ClusterMetrics(), bench.clock, this::pause))));
        for (String node : List.of("m1", "w1")) {
            bench.seed.node(node, node.equals("m1") ? NodeRole.MASTER : NodeRole.WORKER);
        }
        bench.seed.status(
                CoreKinds.NODE, "w1", new NodeStatus(NodeStatus.State.READY, Instant.EPOCH, "", "0.1.0", List.of()));
        bench.seed.create(
                "o",
                new OperationSpec(
                        OperationSpec.MASTER_SWAP,
                        "m1 to w1",
                        "admin:anna",
                        OperationSpec.swap("w1", "m1"),
                        1,
                        false,
                        Optional.empty()));
        bench.settle();
    }

    private void pause(Duration time) {
        bench.clock.advance(time);
        duringPause.run();
        if (!follows) {
            return;
        }
        for (String node : List.of("m1", "w1")) {
            boolean master = roles(node).contains(NodeRole.MASTER);
            if (master && group.votingRoles.containsKey(node)) {
                group.votingRoles.put(node, VotingRole.VOTER);
            } else if (master) {
                group.votingRoles.put(node, VotingRole.LEARNER);
            } else {
                group.votingRoles.remove(node);
            }
        }
    }

    private Set<NodeRole> roles(String node) {
        return bench.resources().require(CoreKinds.NODE, node).spec().roles();
    }

    private String run() {
        EngineFixture.Started started = bench.started.getLast();
        return jobs[0].effector(Runnable::run, bench.store)
                .start(started.effect(), started.scope())
                .toCompletableFuture()
                .join();
    }

    @Test
    void aSwapMakesTheWorkerTheLeaderAndTheMasterAWorker() {
        assertThat(run()).isEqualTo("w1");
        assertThat(group.leader).isEqualTo("w1");
        assertThat(group.votingRoles).containsOnlyKeys("w1");
        assertThat(roles("w1")).containsExactlyInAnyOrder(NodeRole.MASTER, NodeRole.WORKER);
        assertThat(roles("m1")).containsExactly(NodeRole.WORKER);
    }

    @Test
    void rerunningAFinishedSwapChangesNothing() {
        run();
        long before = bench.store.view().revision();
        assertThat(run()).isEqualTo("w1");
        assertThat(bench.store.view().revision()).isEqualTo(before);
    }

    @Test
    void aSwapIsRolledBackIfTheWorkerNeverCatchesUp() {
        follows = false;
        assertThatThrownBy(this::run)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(ProblemException.class)
                .hasMessageContaining("to have a copy of the database after 1800 s");
        assertThat(roles("w1")).containsExactly(NodeRole.WORKER);
        assertThat(roles("m1")).containsExactly(NodeRole.MASTER);
        assertThat(group.leader).isEqualTo("m1");
    }

    @Test
    void aSwapCancelledBeforeTheTransferIsRolledBack() {
        bench.seed.change(CoreKinds.OPERATION, "o", OperationSpec::asCancelled);
        assertThatThrownBy(this::run).hasMessageContaining("cancelled");
        assertThat(roles("w1")).containsExactly(NodeRole.WORKER);
        assertThat(group.leader).isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSwapSucceedsAlthoughTheAnswersToItsCommandsAreLost(int answers) {
        bench.cluster.loseAnswers(answers);

        assertThat(run()).isEqualTo("w1");
        assertThat(group.votingRoles).containsOnlyKeys("w1");
    }

    @Test
    void theTransferWaitsUntilThePromotionHasEnded() {
        duringPause = () -> group.changing = group.votingRoles.get("w1") == VotingRole.LEARNER;

        assertThat(run()).isEqualTo("w1");
    }

    @Test
    void aSwapThatAThirdMasterResumesAfterTheDemotionKeepsItsSuccessor() {
        bench.seed.node("m2", NodeRole.MASTER);
        run();
        bench.settle().newTerm();
        group.leader = "m2";
        group.changing = true;

        assertThat(run()).isEqualTo("w1");
        assertThat(roles("w1")).contains(NodeRole.MASTER);
    }

    @Test
    void aSwapThatIsCancelledWhileTheWorkerCopiesIsRolledBack() {
        follows = false;
        duringPause = () -> bench.seed.change(CoreKinds.OPERATION, "o", OperationSpec::asCancelled);

        assertThatThrownBy(this::run).hasMessageContaining("cancelled");
        assertThat(roles("w1")).containsExactly(NodeRole.WORKER);
    }
}
