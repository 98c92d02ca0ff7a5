package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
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
    void aFullDiskOnAMasterRaisesOneAlarmThatClears() {
        report(register("m1"), "disk_full", "The disk is full.");
        FakeAgent again = register("m1");
        report(again, "disk_full", "The disk is full.");
        report(again, "of_a_newer_version", "");
        assertThat(events())
                .extracting(event -> event.severity() + " " + event.reason())
                .containsExactly("ALARM disk_full", "NOTICE disk_full_cleared");
        assertThat(events().getFirst().text()).startsWith("Node 'm1': The disk is full.");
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
