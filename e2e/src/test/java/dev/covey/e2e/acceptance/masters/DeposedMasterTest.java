package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The active master is frozen until another is active, and goes on as if nothing had happened. */
@Tag("acceptance")
@Tag("shared")
final class DeposedMasterTest {

    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final String ROUTES = "https://127.0.0.1:8443/v1/clusters/self/routes";

    @Test
    void aDeposedMasterWritesNothingAndBecomesAStandby() {
        SharedCluster.borrow(DeposedMasterTest::runScenario);
    }

    private static void runScenario(SharedCluster cluster) {
        TestMachines machines = cluster.machines;
        LabHost old = cluster.one;
        LabHost other = cluster.two;
        String epoch = epoch(machines, other);
        String token = token(old);

        cluster.process(old).signal("STOP");
        // It takes this in as soon as it runs again, still in the belief that it leads.
        RunningProcess late = old.start("late", post(token, "late"));
        until("another is active", () -> cluster.masters().stream().anyMatch(h -> isActiveInsteadOf(h, old)));
        until("it writes", () -> machines.writes(other, "meanwhile"));
        cluster.process(old).signal("CONT");

        assertThat(late.await(SOON)).isLessThan(30);
        until("the old one stands by", () -> standsBy(old));
        String status = late.output().strip();
        assertThat(status).as("the late write").matches(".*(201|409|5\\d\\d)");
        for (LabHost host : cluster.masters()) {
            until("all know the same", () -> machines.covey(host, "route list").contains("meanwhile"));
            boolean there = machines.covey(host, "route list").contains("late");
            assertThat(there || !status.endsWith("201")).isTrue();
            assertThat(!there || !status.endsWith("503")).isTrue();
        }
        assertThat(epoch(machines, old)).isNotEqualTo(epoch);
        assertThat(cluster.masters().stream().filter(DeposedMasterTest::active)).hasSize(1);
        assertThat(cluster.process(old).alive()).isTrue();
        assertThat(machines.exit(old, "route create through-the-old-one")).isZero();
    }

    private static String post(String token, String name) {
        return "curl -sk -m 120 -o /dev/null -w %%{http_code} -H 'Authorization: Bearer %s' %s"
                        .formatted(token, "-H 'Content-Type: application/json' " + ROUTES)
                + " -d '{\"name\":\"%s\"}'".formatted(name);
    }

    private static String token(LabHost host) {
        return Json.readTree(Json.utf8(host.run("cat /var/lib/covey/run/local.json")))
                .path("token")
                .asString();
    }

    private static boolean isActiveInsteadOf(LabHost host, LabHost old) {
        return !host.equals(old) && active(host);
    }

    private static boolean active(LabHost host) {
        return host.exitOf(SHORT, "curl -fsk -m 5 https://127.0.0.1:8443/readyz?active=true") == 0;
    }

    private static boolean standsBy(LabHost host) {
        String answer = host.tried(SHORT, "curl -sk -m 5 https://127.0.0.1:8443/readyz");
        return answer.contains("\"role\":\"standby\"") && answer.contains("\"quorum\":true");
    }

    private static String masters(TestMachines machines, LabHost host) {
        return Json.readTree(Json.utf8(machines.covey(host, "status -o json")))
                .path("masters")
                .toString();
    }

    private static String epoch(TestMachines machines, LabHost host) {
        return Json.readTree(Json.utf8(masters(machines, host))).path("epoch").asString();
    }
}
