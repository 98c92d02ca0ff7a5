package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Alert;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.StatusReport;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class AlertEventsTest {
    private final DispatchFixture bench = new DispatchFixture();

    private FakeAgent register(String node) {
        FakeAgent agent = bench.agent(node).register();
        bench.settle();
        return agent;
    }

    private void report(FakeAgent agent, String kind, String text) {
        agent.say(FromAgent.newBuilder()
                .setReport(StatusReport.newBuilder()
                        .addAlerts(Alert.newBuilder().setKind(kind).setText(text))));
        bench.pass(Duration.ofSeconds(1));
    }

    private List<EventSpec> events() {
        return new Resources(bench.store.view())
                .list(CoreKinds.EVENT).stream().map(Resource::spec).toList();
    }

    @Test
    void aFullDiskIsRecordedForAsLongAsItIsReported() {
        FakeAgent agent = register("m1");
        report(agent, "disk_full", "The disk is full.");
        assertThat(ObservedNode.of(bench.store.view(), "m1").alerts())
                .map(HostAlert::cause)
                .containsExactly(HostAlert.Cause.DISK_FULL);
        assertThat(events()).as("its condition announces it").isEmpty();

        report(agent, "of_a_newer_version", "");
        assertThat(ObservedNode.of(bench.store.view(), "m1").alerts()).isEmpty();
    }

    @Test
    void aNodeCannotFloodTheEvents() {
        FakeAgent agent = register("w1");
        for (int i = 0; i < 30; i++) {
            report(agent, "machine_paused", i + "x".repeat(5000));
        }
        assertThat(events()).hasSize(6);
    }
}
