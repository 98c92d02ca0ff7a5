package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * A machine gets another address while it runs: the one thing that needs corosync.conf edited by hand with Proxmox VE,
 * and a new member with etcd.
 */
@Tag("acceptance")
@Tag("shared")
final class ReaddressTest {

    private static final String NEW = "10.77.0.33";
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String AUTHORITIES = "/var/lib/covey/pki/authorities.crt";

    @Test
    void aMasterChangesItsAddressWithoutARestart() {
        SharedCluster.consume(ReaddressTest::runScenario);
    }

    private static void runScenario(SharedCluster cluster) {
        TestMachines machines = cluster.machines;
        LabHost one = cluster.one;
        LabHost three = cluster.three;
        machines.covey(one, "quorum show");

        machines.covey(one, "node readdress three --link0 " + NEW);
        three.run("ip addr del %s/24 dev eth0".formatted(three.address()));
        three.address(NEW + "/24");
        until("it follows there", () -> follows(quorum(machines, one), "three"));

        // Its vote is needed from now on: it is reached, or nothing is written.
        cluster.process(cluster.two).signal("KILL");
        until("it votes there", () -> machines.writes(one, "after"));
        // A list has every earlier write unless it says otherwise, as it may during an election.
        assertThat(Awaitility.await("a quorum confirms the list")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> machines.covey(three, "route list"), list -> !list.contains("may be outdated")))
                .contains("after");
        assertThat(cluster.process(three).alive()).isTrue();
        until(
                "its console's certificate names the address",
                () -> one.exitOf(SHORT, "curl -fs -m 5 --cacert %s https://%s:8443/healthz".formatted(AUTHORITIES, NEW))
                        == 0);
        // With two of three masters left, a pause of either causes an election, and writes are refused meanwhile.
        until(
                "another node is refused the address",
                () -> machines.tried(one, "node readdress one --link0 " + NEW)
                        .contains("The address " + NEW + " is in use"));
    }

    private static boolean follows(JsonNode masters, String name) {
        for (JsonNode master : masters.path("items")) {
            if (master.path("name").asString().equals(name)) {
                return master.path("addresses").toString().equals("[\"" + NEW + ":8445\"]")
                        && !master.path("state").asString().equals("unreachable")
                        && master.path("lastContactMillis").asInt() < 1000
                        && !masters.path("changing").asBoolean();
            }
        }
        return false;
    }

    private static JsonNode quorum(TestMachines machines, LabHost host) {
        return Json.readTree(Json.utf8(machines.covey(host, "quorum show -o json")));
    }
}
