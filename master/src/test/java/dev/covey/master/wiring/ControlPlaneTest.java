package dev.covey.master.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.cluster.MasterContext;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.JobRegistry;
import dev.covey.model.Epoch;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.SeededIdGenerator;
import dev.covey.runtime.quorum.QuorumMembership;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.memory.MemoryCluster;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.server.AuthenticatedNode;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Register;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ControlPlaneTest {
    private final MemoryCluster cluster = MemoryCluster.of("m1", "m2", "m3");
    private final FakeClock clock = new FakeClock();
    private final ManualStepScheduler drive1 = new ManualStepScheduler();
    private final ManualStepScheduler drive2 = new ManualStepScheduler();
    private final ControlPlane plane1 = plane("m1", clock, drive1);
    private final ControlPlane plane2 = plane("m2", clock, drive2);

    private ControlPlane plane(String self, Clock clocks, StepScheduler scheduler) {
        MemoryStore store = cluster.store(self);
        return new ControlPlane(
                new MasterContext(
                        self,
                        new MasterContext.Storage(store, new ResourceCache(), new NoGroup(self)),
                        new MasterContext.Timing(clocks, new ClusterTime(clocks)),
                        new SeededIdGenerator(1),
                        new MasterContext.Secrets(
                                ApiFixture.seals(),
                                (node, request, keys) -> CompletableFuture.failedStage(new AssertionError()),
                                content -> new byte[] {1}),
                        new ClusterMetrics(),
                        new JobRegistry(List.of()),
                        Runnable::run,
                        AllProducts.DEFAULT),
                scheduler);
    }

    /** A group that nobody was let into: the quorum's policy leaves it alone. */
    private record NoGroup(String self) implements QuorumMembership {
        @Override
        public QuorumView view() {
            return new QuorumView(self, Optional.of(self), 1, 1, 1, List.of(), false);
        }

        @Override
        public CompletionStage<Void> addLearner(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean caughtUp(String node) {
            return false;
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

    /** An agent that registers and listens. */
    private static final class Agent implements AgentStream {
        final List<FromMaster> received = new CopyOnWriteArrayList<>();
        volatile boolean closed;

        static Agent of(AgentStreamAcceptor acceptor) {
            Agent agent = new Agent();
            AgentStreamAcceptor.Listener listener = acceptor.opened(agent);
            if (!agent.closed) {
                listener.onMessage(FromAgent.newBuilder()
                        .setRegister(Register.getDefaultInstance())
                        .build());
            }
            return agent;
        }

        @Override
        public AuthenticatedNode caller() {
            return new AuthenticatedNode("w1", ResourceSeeder.pin("w1"), "192.0.2.1");
        }

        @Override
        public void send(FromMaster message) {
            received.add(message);
        }

        @Override
        public boolean ready() {
            return true;
        }

        @Override
        public void requestNext() {}

        @Override
        public void close() {
            closed = true;
        }

        List<FromMaster.MessageCase> kinds() {
            return received.stream().map(FromMaster::getMessageCase).toList();
        }
    }

    @BeforeEach
    void threeMastersAndAWorker() {
        cluster.elect("m1");
        new ResourceSeeder(cluster.store("m1"))
                .cluster("c")
                .node("m1", NodeRole.MASTER)
                .node("m2", NodeRole.MASTER)
                .node("w1", NodeRole.WORKER);
        plane1.start();
        plane2.start();
        settle();
    }

    @AfterEach
    void close() {
        plane1.close();
        plane2.close();
    }

    private void settle() {
        for (int i = 0; i < 3; i++) {
            drive1.settle(clock.nanos());
            drive2.settle(clock.nanos());
        }
    }

    @Test
    void onlyTheActiveMasterRunsAnything() {
        assertThat(plane1.epoch()).contains(new Epoch(1, 1));
        assertThat(plane2.epoch()).isEmpty();
        assertThat(drive1.names()).containsExactlyInAnyOrder("controllers 1.1", "dispatch 1.1");
        assertThat(drive2.names()).isEmpty();
        assertThat(plane1.decisions()).isNotEmpty();
    }

    @Test
    void aStandbyRefersAnAgentToTheActiveMaster() {
        Agent agent = Agent.of(plane2);

        assertThat(agent.closed).isTrue();
        var refused = agent.received.getFirst().getRefused();
        assertThat(refused.getCode()).isEqualTo("not_active");
        assertThat(refused.getPermanent()).isFalse();
        assertThat(refused.getMasters().getMastersList())
                .extracting(m -> m.getId() + " " + m.getActive())
                .containsExactly("m1 true", "m2 false");
    }

    @Test
    void aLeaderChangeStopsTheOldTermAndStartsTheNewOne() {
        Agent agent = Agent.of(plane1);
        settle();
        assertThat(agent.kinds()).contains(FromMaster.MessageCase.WELCOME);

        cluster.elect("m2");
        settle();

        assertThat(plane1.epoch()).isEmpty();
        assertThat(plane2.epoch()).contains(new Epoch(1, 2));
        assertThat(drive1.names()).isEmpty();
        assertThat(drive2.names()).contains("controllers 1.2");
        assertThat(agent.kinds()).endsWith(FromMaster.MessageCase.REFUSED);
        assertThat(agent.closed).isTrue();
        assertThat(Agent.of(plane1).received.getFirst().getRefused().getCode()).isEqualTo("not_active");
    }

    @Test
    void aReelectedMasterStartsANewLeaderTerm() {
        cluster.elect("m1");
        settle();

        assertThat(plane1.epoch()).contains(new Epoch(1, 2));
        assertThat(drive1.names()).containsExactlyInAnyOrder("controllers 1.2", "dispatch 1.2");
    }

    @Test
    void aDeposedMasterThatDoesNotKnowItChangesNothing() {
        cluster.cut("m1");
        cluster.elect("m2");
        settle();
        long before = cluster.store("m1").view().revision();
        clock.advance(Duration.ofMinutes(1));
        drive1.settle(clock.nanos());

        assertThat(plane1.epoch()).contains(new Epoch(1, 1));
        assertThat(cluster.store("m1").view().revision()).isEqualTo(before);

        cluster.heal("m1");
        settle();
        assertThat(plane1.epoch()).isEmpty();
        assertThat(drive1.names()).isEmpty();
    }

    @Test
    void closingEndsTheLeaderTerm() {
        plane1.close();
        settle();

        assertThat(drive1.names()).isEmpty();
        cluster.elect("m1");
        settle();
        assertThat(plane1.epoch()).isEmpty();
    }

    @Test
    void theControlPlaneRunsOnRealThreads() {
        Clock real = Clock.system();
        plane1.close();
        try (ControlPlane plane = plane("m1", real, StepScheduler.threads(real)).start()) {
            Agent agent = Agent.of(plane);
            await().atMost(Duration.ofSeconds(20)).until(() -> agent.kinds().contains(FromMaster.MessageCase.WELCOME));
            await().atMost(Duration.ofSeconds(20)).until(() -> state() == NodeStatus.State.READY);
        }
    }

    private NodeStatus.State state() {
        return new Resources(cluster.store("m1").view())
                .require(CoreKinds.NODE, "w1")
                .status()
                .map(NodeStatus::state)
                .orElse(NodeStatus.State.JOINING);
    }
}
