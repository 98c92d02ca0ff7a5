package dev.covey.e2e.acceptance.vpn;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real workers probe two inbounds, one behind a firewall and one without its site. */
@Tag("acceptance")
@Tag("long")
final class InboundProbesTest {

    @Test
    void anUnreachableInboundIsNotOfferedUntilItRecovers() {
        TestMachines.play(InboundProbesTest::run);
    }

    private static void run(TestMachines machines) {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        LabHost site = machines.host("site", 20);
        machines.startSite(site, 443);
        RunningProcess up = machines.start(one, "up", "up --masquerade 10.77.0.20:444");
        until("the cluster is up", () -> up.output().contains("Ctrl-C to stop"));
        assertThat(up.output()).contains("the cluster will be Degraded");
        for (LabHost worker : List.of(two, machines.host("three", 3))) {
            String join =
                    "join --node-name %s %s".formatted(worker.name(), machines.value(one, "join-info --role worker"));
            TestMachines.ready(worker, machines.start(worker, "join", join));
        }
        two.run("nft add table inet t");
        two.run("nft add chain inet t in '{ type filter hook input priority 0; }'");
        two.run("nft add rule inet t in iif != lo tcp dport 443 drop");
        machines.covey(one, "route create other");
        machines.covey(one, "inbound create on-two --node two --port 443 --route other --masquerade" + " 10.77.0.20");
        String subscription = "curl -fsk '%s?format=links'".formatted(machines.value(one, "user link first"));

        until(
                "both are withdrawn",
                () -> Stream.of("inbound-1", "on-two")
                        .map("Inbound '%s' is not offered"::formatted)
                        .allMatch(machines.covey(one, "status")::contains));
        assertThat(machines.covey(one, "status")).contains("Degraded");
        assertThat(machines.covey(one, "inbound list"))
                .contains("Unreachable from your servers", "Masquerade site unavailable");
        assertThat(TestMachines.asked(one, "events").toString()).contains("inbound_unreachable");
        assertThat(site.run(subscription)).doesNotContain("on-two", "inbound-1");

        two.run("nft delete table inet t");
        machines.startSite(site, 444);
        until("both are back", () -> !machines.covey(one, "status").contains("Degraded"));
        assertThat(machines.covey(one, "inbound list")).doesNotContain("Probes fail");
        assertThat(site.run(subscription)).contains("on-two", "inbound-1");

        machines.covey(one, "inbound update on-two --no-probes");
        assertThat(machines.covey(one, "inbound show on-two")).containsPattern("Probes +off");
        machines.covey(one, "inbound update on-two --probes");
        assertThat(machines.covey(one, "inbound show on-two")).doesNotContain("probes");
    }
}
