package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.notifications.AlarmReceiver;
import dev.covey.master.vpn.probes.ObservedInbound;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.StatusReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Status reports that Covey's agent would not send. */
final class ImplausibleReportsTest {

    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent register(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    private void live(FakeAgent agent, int seconds) {
        for (int second = 1; second <= seconds; second++) {
            agent.beat(second);
            bench.pass(Duration.ofSeconds(1));
        }
    }

    private List<EventSpec> events() {
        return new Resources(bench.store.view())
                .list(CoreKinds.EVENT).stream().map(Resource::spec).toList();
    }

    private void assertAlarm(String what) {
        assertThat(events()).hasSize(1);
        assertThat(AlarmReceiver.textsFor(bench.store.view()))
                .singleElement()
                .asString()
                .contains("Node 'w1' reported " + what);
    }

    private boolean isActive(String inbound) {
        return ObservedInbound.of(bench.store.view(), inbound).orElseThrow().active();
    }

    @Test
    void anImpossibleCapacityIsRejectedWithOneAlarm() {
        FakeAgent agent = register("w1");
        for (long memory : List.of(1L << 30, 1L << 60, Long.MIN_VALUE, 2L << 30)) {
            agent.say(FromAgent.newBuilder()
                    .setReport(StatusReport.newBuilder()
                            .setCapacity(Capacity.newBuilder().setMemoryBytes(memory))));
            live(agent, 1);
            assertThat(ObservedNode.of(bench.store.view(), "w1").capacity().isPresent())
                    .isEqualTo(memory > 0 && memory < 1L << 40);
        }
        assertAlarm("a capacity");
    }

    @Test
    void theStateOfAnotherWorkersAssignmentIsRejectedWithAnAlarm() {
        bench.seed.inbound("theirs", "w2", "");
        register("w2").report(1, "theirs", 1, ItemStatus.State.ACTIVE);
        FakeAgent agent = register("w1");
        live(agent, 310);
        agent.report(1, "theirs", 1, ItemStatus.State.FAILED);
        live(agent, 1);
        assertThat(isActive("theirs")).isTrue();
        assertAlarm("the state of");
    }

    @Test
    void lateReportsOnWorkThatHasLeftAWorkerRaiseNoAlarm() {
        bench.seed.inbound("earlier", "w2", "").inbound("moved", "w1", "");
        FakeAgent agent = register("w1").report(1, "earlier", 1, ItemStatus.State.ACTIVE);
        live(agent, 310);
        agent.report(2, "earlier", 1, ItemStatus.State.FAILED);
        bench.seed.delete(VpnKinds.INBOUND, "moved");
        bench.seed.inbound("moved", "w2", "");
        live(agent, 1);
        agent.report(3, "moved", 1, ItemStatus.State.ACTIVE);
        live(agent, 1);
        assertThat(events()).isEmpty();
    }

    @Test
    void aFloodOfReportsIsRejectedAlsoInANewSessionAndARepeatedOneCounts() {
        bench.seed.inbound("own", "w1", "");
        FakeAgent first = register("w1");
        for (int seq = 1; seq <= 1000; seq++) {
            first.report(seq, "own", 1, ItemStatus.State.ACTIVE);
            bench.dispatch.step(bench.clock.nanos());
        }
        assertThat(events()).isEmpty();
        FakeAgent agent = register("w1");
        for (int seq = 1; seq <= 100; seq++) {
            agent.report(seq, "own", 1, seq < 100 ? ItemStatus.State.ACTIVE : ItemStatus.State.FAILED);
        }
        live(agent, 5);
        assertThat(isActive("own")).isTrue();
        assertThat(agent.received).noneMatch(message -> message.getReport().getSeq() == 100);
        assertAlarm("its state more than");

        agent.report(100, "own", 1, ItemStatus.State.FAILED);
        live(agent, 1);
        assertThat(isActive("own")).isFalse();
    }
}
