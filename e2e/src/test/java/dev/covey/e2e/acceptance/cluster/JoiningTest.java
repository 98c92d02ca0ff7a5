package dev.covey.e2e.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.ClassCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** Joining between real machines: what is in the way, who decides, and who dies meanwhile. */
@Tag("acceptance")
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class JoiningTest {

    private static final Duration SOON = Duration.ofMinutes(2);
    private static final String SITE = "10.77.0.20:443";
    private static final Pattern KEY = Pattern.compile("([0-9a-f]{4} ){4}[0-9a-f]{4}");

    record Hosts(TestMachines machines, LabHost one, LabHost two) {}

    @RegisterExtension
    static final ClassCluster<Hosts> CLUSTER = new ClassCluster<>(machines -> {
        LabHost one = machines.host("one", 1);
        LabHost two = machines.host("two", 2);
        machines.startSite(machines.host("site", 20), 443);
        RunningProcess up = machines.start(one, "up", "up --masquerade " + SITE);
        VpnTestCluster.until("one is up", () -> up.output().contains("Ports to open"));
        return new Hosts(machines, one, two);
    });

    @SuppressWarnings("NullAway.Init") // each test's first step
    private TestMachines machines;

    @SuppressWarnings("NullAway.Init")
    private LabHost one;

    @SuppressWarnings("NullAway.Init")
    private LabHost two;

    /** Each test calls it first, so that a failure of the start includes the nodes' outputs. */
    private void useCluster() {
        Hosts hosts = CLUSTER.get();
        machines = hosts.machines();
        one = hosts.one();
        two = hosts.two();
    }

    private static void close(LabHost host, int port) {
        host.run("nft add table inet t");
        host.run("nft add chain inet t in '{ type filter hook input priority 0; }'");
        host.run("nft add rule inet t in iif != lo tcp dport %d drop".formatted(port));
    }

    @Test
    @Order(1)
    void closedPortsAreNamedInBothDirectionsAtOnce() {
        useCluster();
        String string = machines.value(one, "join-info --role master");
        close(one, 8444);
        close(two, 8445);
        String printed = machines.tried(two, "join --dry-run --link1 10.77.0.99 " + string);
        assertThat(printed)
                .contains(
                        "master 'one' from here on link0, 10.77.0.1, TCP port 8444 (agents)",
                        "Master 'one' cannot reach this machine on link1, 10.77.0.99")
                .doesNotContain("8443 (https):  ");
        String plain = machines.tried(two, "join --dry-run " + string);
        assertThat(plain)
                .contains(
                        "master 'one' from here on link0, 10.77.0.1, TCP port 8444 (agents)",
                        "Master 'one' cannot reach this machine on link0, 10.77.0.2, TCP port 8445"
                                + " (raft): it gets no answer. Open that port here for"
                                + " 10.77.0.1.")
                .doesNotContain("TCP port 8443");
        assertThat(machines.exit(two, "join " + string)).isEqualTo(4);
        assertThat(two.exitOf(SOON, "test -e /var/lib/covey"))
                .as("nothing is left")
                .isNotZero();
        one.run("nft delete table inet t");
        two.run("nft delete table inet t");
        assertThat(machines.tried(two, "join --dry-run " + string)).contains("All checks pass");
        assertThat(nodes()).isEqualTo(1);
    }

    private int nodes() {
        return json("nodes").path("items").size();
    }

    private JsonNode json(String command) {
        return Json.readTree(Json.utf8(machines.covey(one, command + " -o json")));
    }

    private static String key(String text) {
        Matcher matcher = KEY.matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group();
    }

    @Test
    @Order(2)
    void aRejectedMachineReportsItAndKeepsNoFiles() {
        useCluster();
        String string = machines.value(one, "join-info --approval");
        RunningProcess join = machines.start(two, "rejected", "join " + string);
        VpnTestCluster.until("it waits", () -> join.output().contains("node approve two"));
        assertThat(machines.covey(one, "join-info --pending")).contains("two", "10.77.0.2", key(join.output()));
        assertThat(machines.covey(one, "node reject two")).contains("Rejected");
        assertThat(join.await(SOON)).as(join::output).isEqualTo(5);
        assertThat(join.output()).contains("rejected this machine");
        assertThat(two.exitOf(SOON, "test -e /var/lib/covey"))
                .as("nothing is left")
                .isNotZero();
        assertThat(nodes()).isEqualTo(1);
    }

    /** The line works once; every attempt but the last is killed as soon as a file is there. */
    @Test
    @Order(3)
    void aJoinKilledAtAnyStageSucceedsWithTheSameString() {
        useCluster();
        String string = machines.value(one, "join-info");
        int died = 0;
        for (String file : List.of("lock", "joining", "pki/node.key", "pki/node.crt", "masters.json")) {
            String killed = ("%s & p=$!; until test -e /var/lib/covey/%s || ! kill -0 $p; do sleep 0.002;"
                            + " done; kill -9 $p; wait $p")
                    .formatted(machines.command("join " + string), file);
            String printed = two.tried(SOON, killed);
            if (two.exitOf(SOON, "test -e /var/lib/covey/node.json") == 0) {
                break;
            }
            died++;
            assertThat(machines.exit(two, "server --no-page"))
                    .as(file + ": " + printed)
                    .isEqualTo(4);
        }
        assertThat(died).as("attempts that came to nothing").isGreaterThanOrEqualTo(3);

        RunningProcess node = machines.start(two, "again", "join " + string);
        VpnTestCluster.until("two is ready", () -> state("two").equals(Optional.of("Ready")));
        assertThat(nodes()).isEqualTo(2);
        System.out.printf("joined after %d kills by a line that works once%n", died);
        assertThat(machines.covey(one, "node remove two --yes")).contains("removed");
        assertThat(node.await(SOON)).isNotNegative();
        two.run("rm -rf /var/lib/covey");
    }

    private Optional<String> state(String name) {
        return json("nodes")
                .path("items")
                .valueStream()
                .filter(node -> node.path("name").asString("").equals(name))
                .map(node -> node.at("/status/state").asString(""))
                .findFirst();
    }

    /** It dies while it waits, and is approved as the one that it was. */
    @Test
    @Order(4)
    void anApprovedMachineJoins() {
        useCluster();
        String string = machines.value(one, "join-info --role master --approval");
        RunningProcess first = machines.start(two, "first", "join " + string);
        VpnTestCluster.until("it waits", () -> first.output().contains("node approve two"));
        first.signal("KILL");
        assertThat(first.await(SOON)).isNotZero();
        RunningProcess join = machines.start(two, "waiting", "join " + string);
        VpnTestCluster.until("it waits again", () -> join.output().contains("node approve two"));
        assertThat(key(join.output())).isEqualTo(key(first.output()));
        assertThat(machines.covey(one, "join-info --pending")).containsOnlyOnce("10.77.0.2");
        assertThat(machines.covey(one, "node approve two")).contains(key(join.output()));
        TestMachines.ready(two, join);
        VpnTestCluster.until("two is ready", () -> state("two").equals(Optional.of("Ready")));
        assertThat(machines.covey(one, "join-info --pending")).contains("no pending join");
    }
}
