package dev.covey.agent.cluster.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.FirewallItem;
import dev.covey.wire.v1.FirewallReport;
import dev.covey.wire.v1.FirewallRule;
import dev.covey.wire.v1.FirewallRuleset;
import dev.covey.wire.v1.InspectFirewall;
import dev.covey.wire.v1.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on which every call of nft fails, as it does without root. */
final class FirewallReconcilerTest {
    @Test
    void anUnusedFirewallIsIdleAndAnUnusableOneWarns(@TempDir Path home) throws IOException {
        Files.createSymbolicLink(home.resolve("nft"), Path.of("/bin/false"));
        DesiredState desired = new DesiredState();
        StatusReporter reporter = new StatusReporter();
        HostFirewall host = new HostFirewall(home.resolve("firewall"), new HostPrograms(home.toString()));
        Clock clock = Clock.system();
        try (TaskRunner tasks = new TaskRunner("test");
                var firewall = new FirewallReconciler(
                        desired,
                        host,
                        new HostState(new HostPrograms(home.toString()), tasks, clock),
                        reporter,
                        clock,
                        () -> 0,
                        tasks)) {
            assertThat(firewall.step(clock.nanos())).isGreaterThan(Duration.ofMinutes(1));
            assertThat(home.resolve("firewall")).doesNotExist();
            assertThat(reporter.current().getWarningsList()).isEmpty();

            Item item = Item.newBuilder()
                    .setKey("firewall/n1")
                    .setFirewall(FirewallItem.newBuilder().setConfirmed(rulesOn("eth0")))
                    .build();
            desired.replace(Map.of(item.getKey(), item), SetHash.of(item));

            assertThat(firewall.inspect(InspectFirewall.getDefaultInstance()).getState())
                    .isEqualTo(FirewallReport.State.UNSUPPORTED);
            assertThat(reporter.current().getWarnings(0)).contains("as root with nftables");
        }
    }

    @Test
    void anAssignmentCannotInjectCommands() {
        assertThatThrownBy(() -> new NftablesScript("t", 1, Map.of()).render(rulesOn("x\" }}; flush ruleset")))
                .isInstanceOf(ProblemException.class);
    }

    private static FirewallRuleset rulesOn(String device) {
        return FirewallRuleset.newBuilder()
                .addRules(FirewallRule.newBuilder().setId("1").setDevice(device))
                .build();
    }
}
