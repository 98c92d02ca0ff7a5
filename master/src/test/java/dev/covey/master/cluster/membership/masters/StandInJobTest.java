package dev.covey.master.cluster.membership.masters;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.FakeQuorum;
import dev.covey.master.cluster.operations.OperationsController;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.NodeStatus.State;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.quorum.VotingRole;
import dev.covey.runtime.resource.ResourceCache;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The second of two masters is lost; a worker is to take its place. */
final class StandInJobTest {

    private final FakeQuorum group = new FakeQuorum("m1");
    private final EngineFixture bench = new EngineFixture(
            new OperationsController(new JobRegistry(List.of(new JobDescriptor(OperationSpec.MASTER_STAND_IN)))));
    private State lost = State.LOST;

    @BeforeEach
    void begin() {
        bench.seed.node("m1", NodeRole.MASTER).node("m2", NodeRole.MASTER).node("w1", NodeRole.WORKER);
        group.votingRoles.put("m2", VotingRole.VOTER);
        is("w1", State.READY);
        is("m2", State.LOST);
        bench.seed.create(
                "o",
                OperationSpec.of(OperationSpec.MASTER_STAND_IN, "w1 for m2", "covey", OperationSpec.swap("w1", "m2")));
        bench.settle();
    }

    private void is(String node, State state) {
        bench.seed.status(CoreKinds.NODE, node, new NodeStatus(state, Instant.EPOCH, "", "0.1.0", List.of()));
    }

    /** The group follows the roles, and the lost master is what the test says. */
    private void pause(Duration time) {
        bench.clock.advance(time);
        is("m2", lost);
        for (String node : List.of("m2", "w1")) {
            if (roles(node).contains(NodeRole.MASTER)) {
                group.votingRoles.put(node, VotingRole.VOTER);
            } else {
                group.votingRoles.remove(node);
            }
        }
    }

    private Set<NodeRole> roles(String node) {
        return bench.resources().require(CoreKinds.NODE, node).spec().roles();
    }

    private String run() {
        SwapJob job = SwapJob.standIn(new SwapJob.Dependencies(
                new CommandRunner(bench.store, bench.clock, new SeededIdGenerator(2), new ResourceCache()),
                group,
                new ClusterMetrics(),
                bench.clock,
                this::pause));
        EngineFixture.Started started = bench.started.getLast();
        return new JobRegistry(List.of(job))
                .effector(Runnable::run, bench.store)
                .start(started.effect(), started.scope())
                .toCompletableFuture()
                .join();
    }

    @Test
    void theWorkerReplacesTheLostVoterAndTheLeaderStays() {
        assertThat(run()).isEqualTo("w1");
        assertThat(group.leader).isEqualTo("m1");
        assertThat(group.votingRoles).containsOnlyKeys("m1", "w1");
        assertThat(roles("w1")).containsExactlyInAnyOrder(NodeRole.MASTER, NodeRole.WORKER);
        assertThat(roles("m2")).containsExactly(NodeRole.WORKER);
    }

    @Test
    void aMasterThatComesBackMeanwhileKeepsItsPlace() {
        lost = State.READY;

        assertThat(run()).isEqualTo("m2");
        assertThat(roles("w1")).containsExactly(NodeRole.WORKER);
        assertThat(roles("m2")).containsExactly(NodeRole.MASTER);
    }
}
