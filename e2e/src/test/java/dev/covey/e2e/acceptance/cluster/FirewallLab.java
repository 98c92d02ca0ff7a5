package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/** A master, a second machine and a client with three identities, for the firewall's tests. */
final class FirewallLab {
    static final String ADMIN = "10.77.0.30";
    static final String STRANGER = "10.77.0.31";
    static final String BANNED = "10.77.0.32";
    static final Duration BOUND = Duration.ofSeconds(60);

    static final String BASE = """
            [OPTIONS]
            enable: 1
            log_level_in: info
            [IPSET management]
            10.77.0.30
            fd77::30
            """;

    /** Prints its arguments (protocol, source, destination, port) and what became of a packet. */
    private static final String PROBE = """
            cat >/root/probe <<'END'
            from=$2 to=$3 version=4
            case $2 in *:*) from=[$2] to=[$3] version=6 ;; esac
            case $1 in
                tcp) said=$(socat -u /dev/null "TCP$version:$to:$4,bind=$from,connect-timeout=1.5" \
                    2>&1 && echo pong) ;;
                udp) said=$(echo pong | socat -t 1.5 - "UDP$version:$to:$4,bind=$from" 2>&1) ;;
                icmp) said=$(ping -c 1 -W 1.5 -I "$2" "$3" 2>&1 && echo pong) ;;
            esac
            case $said in
                *pong) echo "$* ACCEPT" ;;
                *refused*) echo "$* REJECT" ;;
                '' | *'timed out'* | *'0 received, 100%'*) echo "$* DROP" ;;
                *) echo "$* $said" ;;
            esac
            END
            """;

    final TestMachines machines;
    final LabHost one;
    final LabHost two;
    final LabHost client;
    final RunningProcess master;

    FirewallLab(TestMachines machines) {
        String _ = TestMachines.program("socat", "COVEY_SOCAT");
        this.machines = machines;
        one = machines.host("one", 1);
        two = machines.host("two", 2);
        client = machines.host("client", 30);
        one.run("ip addr add fd77::1/64 dev eth0 nodad");
        two.run("ip addr add fd77::2/64 dev eth0 nodad");
        client.run("for n in 30 31 32; do ip addr replace 10.77.0.$n/24 dev eth0; ip addr add"
                + " fd77::$n/64 dev eth0 nodad; done");
        List.of(one, two, client).forEach(host -> host.run(PROBE));
        master = TestMachines.ready(one, machines.start(one, "first", "create lab --no-worker"));
    }

    String covey(String arguments) {
        return machines.covey(one, arguments);
    }

    /** Starts a trial and waits until the given nodes enforce it. */
    void trial(String text, int seconds, LabHost... nodes) {
        InProcessCli.client(one).put("/v1/clusters/self/firewall", Map.of("text", text, "timeoutSeconds", seconds));
        Stream.of(nodes).forEach(node -> awaitState(node, "trial"));
    }

    void enforce(String text, LabHost... nodes) {
        trial(text, 60, nodes);
        covey("firewall confirm --force");
        Stream.of(nodes).forEach(node -> awaitState(node, "active"));
    }

    void awaitState(LabHost node, String state) {
        eventually(() -> assertThat(activity(node).path("node").toString()).contains("\"state\":\"" + state));
    }

    JsonNode activity(LabHost node) {
        return TestMachines.asked(one, "firewall/nodes/" + node.name());
    }

    static void listen(LabHost host, int... ports) {
        for (int port : ports) {
            host.start("tcp" + port, "socat TCP6-LISTEN:%d,fork,reuseaddr,backlog=64 PIPE".formatted(port));
            until(
                    "port " + port + " listens",
                    () -> !host.run("ss -Hltn sport = " + port).isBlank());
        }
    }

    /** Checks what happens to a real TCP connection from the client. */
    void expect(String verdict, String from, LabHost to, int port) {
        eventually(() -> assertThat(client.run("sh /root/probe tcp %s %s %d".formatted(from, to.address(), port)))
                .endsWith(verdict + "\n"));
    }

    /** Like {@link #expect}, and checks that {@code covey firewall test} predicts it. */
    void expectPredicted(String verdict, String from, LabHost to, int port) {
        expect(verdict, from, to, port);
        assertThat(covey("firewall test --from %s --to %s:%d".formatted(from, to.name(), port)))
                .startsWith(verdict);
    }

    /** Sends probes at once, compares each result with the API's verdict, and returns them. */
    List<String> compare(LabHost sender, List<String> probes) {
        List<String> predicted = probes.stream()
                .map(probe -> probe + " " + predict(probe.split(" ")))
                .toList();
        String script = probes.stream()
                .map(probe -> "sh /root/probe " + probe + " & ")
                .collect(Collectors.joining("", "", "wait"));
        eventually(() -> assertThat(sender.run(script).lines()).containsExactlyInAnyOrderElementsOf(predicted));
        return predicted;
    }

    private String predict(String[] probe) {
        String port = probe[0].equals("icmp") ? "" : ":" + probe[3];
        return TestMachines.asked(
                        one,
                        "firewall/verdict?interface=eth0&protocol=%s&from=%s&to=%s%s"
                                .formatted(probe[0], probe[1], probe[2], port))
                .path("action")
                .asString();
    }

    /** Runs two web servers in one private network, and checks the rules of the first. */
    void instancesAreFiltered() {
        PodmanSetup.image(one, "/root/web.tar");
        covey("image import web /root/web.tar");
        covey("flavor create small --cpu 0.2 --memory 64MiB");
        covey("network create back");
        for (String instance : List.of("db --port 8081:80", "app --port 8082:80")) {
            covey("instance create %s --image web --flavor small --network back -- httpd -f -p 80 -h /www"
                    .formatted(instance));
        }
        expectPredicted("ACCEPT", STRANGER, two, 8081);
        String rules = BASE + "[INSTANCE db]\nIN HTTP(ACCEPT) -source +management\n";
        enforce(rules + "policy_out: DROP\nIN REJECT -source " + BANNED, two);
        expectPredicted("ACCEPT", ADMIN, two, 8081);
        expectPredicted("DROP", STRANGER, two, 8081);
        expectPredicted("REJECT", BANNED, two, 8081);
        expectPredicted("ACCEPT", STRANGER, two, 8082);
        expectBetweenInstances("DROP", "app", "db");
        expectBetweenInstances("DROP", "db", "app");
        enforce(rules + "IN HTTP(ACCEPT) -source instance:app", two);
        expectBetweenInstances("ACCEPT", "app", "db");
        expectBetweenInstances("ACCEPT", "db", "app");
    }

    private void expectBetweenInstances(String verdict, String from, String to) {
        assertThat(machines.tried(
                        one,
                        "instance exec %s -- busybox nc -w 2 %s 80 -e busybox echo; echo exit=$?".formatted(from, to)))
                .contains(verdict.equals("DROP") ? "timed out" : "exit=0");
        assertThat(covey("firewall test --from instance:%s --to instance:%s:80".formatted(from, to)))
                .startsWith(verdict);
    }

    /** Returns every table but the firewall's, without counters. */
    static String otherTables(LabHost host) {
        return host.run("nft -s list ruleset 2>/dev/null | sed '/^table inet covey_firewall/,/^}/d'");
    }

    static boolean hasTable(LabHost host) {
        return host.run("nft list tables").contains("covey_firewall");
    }

    static void eventually(Runnable assertion) {
        Awaitility.await()
                .atMost(BOUND)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(300))
                .untilAsserted(assertion::run);
    }
}
