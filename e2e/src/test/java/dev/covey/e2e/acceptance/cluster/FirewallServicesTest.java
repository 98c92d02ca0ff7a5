package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.ADMIN;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.BASE;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.BOUND;
import static dev.covey.e2e.acceptance.cluster.FirewallLab.STRANGER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.OtherProgram;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The firewall with a standby, Docker, an elastic cluster and a VPN inbound. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class FirewallServicesTest {
    @RegisterExtension
    static final ClassCluster<FirewallLab> CLUSTER = new ClassCluster<>(machines -> {
        String _ = TestMachines.program("dockerd", "COVEY_DOCKERD");
        FirewallLab lab = new FirewallLab(machines);
        PodmanSetup.prepare(lab.two);
        lab.two.run("rm -f /usr/bin/podman");
        OtherProgram.DOCKER.start(lab.two);
        lab.enforce(BASE + "[OPTIONS]\npolicy_out: DROP", lab.one);
        TestMachines.ready(
                lab.two,
                machines.start(lab.two, "join", "join " + machines.value(lab.one, "join-info --role master,worker")));
        return lab;
    });

    @Test
    @Order(1)
    void standbysForwardRequestsThroughTheFirewall() {
        aStandbyForwardsTheAgeOfTheConnection(CLUSTER.get());
    }

    @Test
    @Order(2)
    void guestsAreFilteredWhileAJoinStringOpensThePortUntilItExpires() {
        FirewallLab lab = CLUSTER.get();
        lab.covey("join-info --ttl 1m");
        lab.expect("ACCEPT", STRANGER, lab.one, 8443);
        lab.instancesAreFiltered();
        dockersRulesAreUntouched(lab);
        anElasticClusterIsFilteredAtItsBalancer(lab);
        // The join string expires.
        lab.expect("DROP", STRANGER, lab.one, 8443);
    }

    @Test
    @Order(3)
    void inboundsAndSubscriptionsNeedNoRule() {
        inboundsAndSubscriptionsOpenAutomatically(CLUSTER.get());
    }

    @Test
    @Order(4)
    void aNodeThatLeavesRemovesItsRules() {
        FirewallLab lab = CLUSTER.get();
        List.of("cluster delete shop", "instance delete db", "instance delete app")
                .forEach(command -> lab.covey(command + " --yes"));
        until(
                "no instance is left",
                () -> TestMachines.asked(lab.one, "instances").path("items").isEmpty());
        lab.machines.covey(lab.two, "leave --yes --force");
        assertThat(FirewallLab.hasTable(lab.two)).isFalse();
    }

    private static void aStandbyForwardsTheAgeOfTheConnection(FirewallLab lab) {
        lab.awaitState(lab.two, "active");
        String request = "-sk -H 'Authorization: Bearer %s' https://10.77.0.2:8443/v1/clusters/self/firewall"
                .formatted(lab.machines.value(lab.one, "token create ci --role admin"));
        String apply = "curl %s -X PUT --json '%s'";
        assertThat(lab.client.run(apply.formatted(request, Json.text(Map.of("text", BASE + "[NODE two]\nIN DROP")))))
                .contains("locked out", "HTTPS from " + ADMIN);
        // One curl reuses its connection until the server closes it.
        String answers = lab.client.run(apply.formatted(request, Json.text(Map.of("text", BASE)))
                + " --next %s/nodes".formatted(request)
                + " --next %s:confirm --json {}".formatted(request).repeat(3));
        assertThat(answers).containsSubsequence("remainingSeconds", "old_connection", "\"pending\":null");
    }

    private static void dockersRulesAreUntouched(FirewallLab lab) {
        // Docker serves IPv6 through its proxy, not through NAT.
        assertThat(lab.compare(lab.client, List.of("tcp fd77::30 fd77::2 8081", "tcp fd77::31 fd77::2 8081")))
                .map(result -> result.endsWith("ACCEPT"))
                .containsExactly(true, false);
        String before = FirewallLab.otherTables(lab.two);
        lab.enforce(BASE, lab.two);
        assertThat(FirewallLab.otherTables(lab.two)).contains("DOCKER").isEqualTo(before);
    }

    private static void anElasticClusterIsFilteredAtItsBalancer(FirewallLab lab) {
        lab.covey("cluster create shop --image web --flavor small --min 1 --max 1 --port 8000"
                + " --instance-port 80 --health-path /busybox -- httpd -f -p 80 -h /bin");
        lab.expectPredicted("ACCEPT", STRANGER, lab.two, 8000);
        lab.enforce(
                BASE
                        + "[NODE two]\n"
                        + "policy_out: DROP\n"
                        + "[CLUSTER shop]\n"
                        + "IN ACCEPT -p tcp -dport 8000 -source +management",
                lab.two);
        lab.expectPredicted("DROP", STRANGER, lab.two, 8000);
        until("the member answers", () -> lab.client.exitOf(BOUND, "curl -fsI -m 5 10.77.0.2:8000/busybox") == 0);
        lab.enforce(BASE, lab.two);
    }

    private static void inboundsAndSubscriptionsOpenAutomatically(FirewallLab lab) {
        lab.expectPredicted("DROP", STRANGER, lab.two, 8443);
        lab.machines.startSite(lab.client, 443);
        lab.covey("inbound create door --node two --port 443 --masquerade " + ADMIN);
        lab.expectPredicted("ACCEPT", STRANGER, lab.two, 443);
        lab.expectPredicted("ACCEPT", STRANGER, lab.two, 8443);
    }
}
