package dev.covey.e2e.acceptance.install;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real node reports what its machine uses, and the masters give none of it away. */
@Tag("acceptance")
@Tag("shared")
final class HostClaimsTest {

    @Test
    void anotherProgramsPortAndTheServersSubnetAreRefused() {
        SharedCluster.borrow(cluster -> {
            TestMachines machines = cluster.machines;
            LabHost one = cluster.one;
            String inbound =
                    "inbound create claimed --node one --masquerade www.example.org --port 7000 --force --plan";
            one.run("cd /tmp; python3 -m http.server 7000 >/dev/null 2>&1 & echo $! >/tmp/listener");

            until(
                    "the port is listed",
                    () -> machines.covey(one, "node show one").contains("the program 'python3'"));
            assertThat(machines.tried(one, inbound))
                    .contains("Port 7000 of node 'one' is in use by the program 'python3'");
            String subnet = one.address().replaceFirst("\\d+$", "0/24");
            assertThat(machines.tried(one, "network create lan --range " + subnet))
                    .contains("is in use by", "node '");

            one.run("kill $(cat /tmp/listener)");
            until(
                    "the port is free",
                    () -> !machines.covey(one, "node show one").contains("python3"));
            machines.covey(one, inbound);
        });
    }
}
