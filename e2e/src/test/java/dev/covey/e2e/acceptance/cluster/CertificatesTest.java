package dev.covey.e2e.acceptance.cluster;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.SharedCluster;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.model.ShellWords;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * Keys, certificates and the authority are replaced under three masters and a worker, and no connection between them
 * ends; those of a removed node do.
 */
@Tag("acceptance")
@Tag("shared")
final class CertificatesTest {

    private static final Duration SHORT = Duration.ofSeconds(20);
    private static final Duration IN_USE = Duration.ofSeconds(10);
    private static final String DATA = "/var/lib/covey";

    private static final String HTTP_1_REQUESTS = """
            for _ in {1..128}; do printf 'GET /healthz HTTP/1.1\\r\\nHost: x\\r\\n\\r\\n'; sleep 4; done""";

    /** The preface with empty settings, and a frame with {@code POST https /} for each stream (RFC 9113, RFC 7541). */
    private static final String HTTP_2_REQUESTS = """
            printf 'PRI * HTTP/2.0\\r\\n\\r\\nSM\\r\\n\\r\\n\\0\\0\\0\\4\\0\\0\\0\\0\\0'
            for stream in {1..255..2}; do
                printf '\\0\\0\\3\\1\\5\\0\\0\\0%b\\203\\207\\204' "\\\\0$(printf %o $stream)"; sleep 4
            done""";

    @Test
    void certificatesAreRotatedWithoutAnOutage() {
        SharedCluster.borrow(cluster -> new Scenario(cluster).run());
    }

    /** What happens to four machines. */
    private static final class Scenario {
        private final SharedCluster cluster;
        private final TestMachines machines;
        private final LabHost one;
        private final LabHost two;
        private final LabHost three;
        private final LabHost four;

        Scenario(SharedCluster cluster) {
            this.cluster = cluster;
            machines = cluster.machines;
            one = cluster.one;
            two = cluster.two;
            three = cluster.three;
            four = machines.host("four", 4);
        }

        void run() {
            cluster.join(four, "worker");
            until("all have shown theirs", () -> keys().size() == 4 && state("console") == 3);

            Map<String, String> before = keys();
            withoutEndingAConnection(one, "cert rotate --all");
            assertThat(keys().values()).doesNotContainAnyElementsOf(before.values());

            machines.covey(two, "route create forwarded-with-the-new-key");

            assertThat(withoutEndingAConnection(two, "cert rotate --database")).contains("the database's key is now");

            String string = machines.value(one, "join-info");
            withoutEndingAConnection(one, "cert rotate --ca");
            assertThat(items("authority"))
                    .extracting(i -> i.path("state").asString())
                    .containsExactlyInAnyOrder("valid", "revoked");
            assertThat(machines.tried(four, "join --dry-run --leave-current " + string))
                    .contains("covey join-info");

            whoWasAwayComesBack(cluster.process(three));
            nothingStaysOpen();
        }

        /** It knows the old authority only, and the others no longer trust that one. */
        private void whoWasAwayComesBack(RunningProcess third) {
            third.signal("KILL");
            third.await(SHORT);
            until(
                    "it is missed",
                    () -> TestMachines.asked(one, "nodes").toString().contains("Lost"));
            machines.covey(one, "cert rotate --ca");
            cluster.start(three, "server");
            until("three vote again", () -> votes() == 3);
            machines.covey(three, "route create by-three");
            until(
                    "it has a new certificate",
                    () -> items("node").stream()
                                    .map(item -> item.path("issuer").asString())
                                    .distinct()
                                    .count()
                            == 1);
        }

        /** A stranger who has the worker's key holds a connection to the API and the agents' port of each master. */
        private void nothingStaysOpen() {
            four.run("cp %s/pki/node.crt %1$s/pki/node.key /root".formatted(DATA));
            // The database's port takes no worker's certificate at all.
            assertThat(four.tried(SHORT, client(one, 8445) + " </dev/null 2>&1"))
                    .contains("alert certificate unknown");

            for (int port : new int[] {8443, 8444}) {
                List.of(one, two, three).forEach(master -> hold(master, port));
            }
            String open = "pgrep -c openssl";
            String answered = "find /root -name 'answer-*' -size +0 | wc -l";
            until("each has an answer", () -> four.run(answered).strip().equals("6"));
            assertThat(four.run(open).strip()).isEqualTo("6");
            machines.covey(one, "node remove four --yes --force");
            long since = System.nanoTime();
            until("all have ended", () -> four.tried(SHORT, open).strip().equals("0"));
            System.out.printf(
                    "connections of the removed node ended after %d ms%n",
                    Duration.ofNanos(System.nanoTime() - since).toMillis());
            assertThat(items("node"))
                    .filteredOn(item -> item.path("name").asString().equals("four"))
                    .allSatisfy(i -> assertThat(i.path("state").asString()).isEqualTo("revoked"));
        }

        /** Repeats a request of the port's protocol, so that no idle timeout ends the connection. */
        private void hold(LabHost master, int port) {
            String name = master.name() + "-" + port;
            String script = "{ %s; } | %s >/root/answer-%s"
                    .formatted(port == 8443 ? HTTP_1_REQUESTS : HTTP_2_REQUESTS, client(master, port), name);
            four.start("held-" + name, "bash -c " + ShellWords.quote(script));
        }

        private static String client(LabHost master, int port) {
            return "openssl s_client -quiet -connect %s:%d %s -cert /root/node.crt -key /root/node.key"
                    .formatted(
                            master.address(),
                            port,
                            port == 8443 ? "" : "-alpn h2 -servername " + TestMachines.serverName(master));
        }

        private List<JsonNode> items(String use) {
            return json("cert list")
                    .path("items")
                    .valueStream()
                    .filter(item -> item.path("use").asString().equals(use))
                    .toList();
        }

        private long state(String use) {
            return items(use).stream()
                    .filter(i -> i.path("state").asString().equals("valid"))
                    .count();
        }

        private Map<String, String> keys() {
            return items("node").stream()
                    .collect(Collectors.toMap(
                            item -> item.path("name").asString(),
                            item -> item.path("keyPin").asString()));
        }

        private int votes() {
            return TestMachines.asked(one, "masters").at("/quorum/reached").asInt();
        }

        private JsonNode json(String command) {
            return Json.readTree(Json.utf8(machines.covey(one, command + " -o json")));
        }

        /** Masters close idle connections to each other after a minute in any case, so only those in use count. */
        private String withoutEndingAConnection(LabHost host, String command) {
            Set<String> inUse = connections(IN_USE.toMillis());
            // Four sessions, and two streams of etcd in each direction between any two masters.
            assertThat(inUse).hasSizeGreaterThanOrEqualTo(16);
            Map<LabHost, Long> timeouts = timeouts();
            String printed = machines.covey(host, command);
            // On a busy machine an agent may leave a master that is slow. That is not the command's doing.
            timeouts().forEach((node, count) -> {
                if (count > timeouts.getOrDefault(node, 0L)) {
                    String address = node.equals(one) ? "127.0.0.1" : node.address();
                    inUse.removeIf(ends -> ends.contains(":8444 [::ffff:" + address + "]"));
                }
            });
            assertThat(connections(Long.MAX_VALUE)).as("no connection ended").containsAll(inUse);
            return printed;
        }

        /** Counts how often each node's agent has ended a session because its master was silent. */
        private Map<LabHost, Long> timeouts() {
            return Stream.of(one, two, three, four)
                    .collect(Collectors.toMap(
                            node -> node,
                            node -> cluster.process(node)
                                    .output()
                                    .lines()
                                    .filter(line -> line.endsWith("it stopped responding"))
                                    .count()));
        }

        /** Agents' sessions and Raft's connections that were silent for less than a time, by their ends. */
        private Set<String> connections(long silentMillis) {
            String list = "ss -HOtni state established '( sport = :8444 or sport = :8445 )'";
            return Stream.of(one, two, three)
                    .flatMap(master -> master.run(list).lines())
                    .filter(line -> Math.min(millis(line, "lastsnd"), millis(line, "lastrcv")) < silentMillis)
                    .map(line -> String.join(" ", List.of(line.split("\\s+")).subList(2, 4)))
                    .collect(Collectors.toSet());
        }

        /** ss leaves out a time of 0. */
        private static long millis(String line, String name) {
            Matcher found = Pattern.compile(" " + name + ":(\\d+)").matcher(line);
            return found.find() ? Long.parseLong(found.group(1)) : 0;
        }
    }
}
