package dev.covey.e2e.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers flood every port of a master with the smallest heap, and everybody else is served. */
@Tag("acceptance")
final class FloodTest {

    private static final String CLUSTER = "/v1/clusters/self";
    private static final Duration FLOOD = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int DNS_PORT_OFFSET = 8;
    private static final long MORE_MEMORY_KB = 250_000;

    @TempDir
    Path directory;

    private String login = "";
    private String subscription = "";
    private int rounds;
    private long slowestMillis;

    @Test
    void administratorsAgentsAndUsersAreServedDuringAFlood() throws IOException {
        try (LoopbackNode master = new LoopbackNode(directory)) {
            RootApiClient api = new RootApiClient(master);
            prepare(master, api);
            long memory = master.figure("VmRSS");
            long descriptors = master.descriptors();

            int connections = workDuringFlood(master, api);

            System.out.printf(
                    "%d hostile connections; %d rounds of work, slowest %d ms; %d -> %d MB at" + " most%n",
                    connections, rounds, slowestMillis, memory >> 10, master.figure("VmHWM") >> 10);
            assertThat(master.figure("VmHWM")).isLessThan(memory + MORE_MEMORY_KB);
            await("connections are given back").atMost(TIMEOUT).until(() -> master.descriptors() < descriptors + 60);
            assertThat(master.log()).doesNotContain("\tat ").hasSizeLessThan(50_000);
        }
    }

    private void prepare(LoopbackNode master, RootApiClient api) {
        String zone = "{\"name\":\"flood.test\",\"port\":%d}".formatted(master.port(DNS_PORT_OFFSET));
        assertThat(api.send("PUT", CLUSTER + "/address/dns-zone", "Content-Type: application/json\r\n", zone))
                .startsWith("HTTP/1.1 2");
        String admin = api.post("/v1/admins", "{\"name\":\"olga\",\"role\":\"admin\"}");
        login = "{\"name\":\"olga\",%s}".formatted(find("\"password\":\"[^\"]+\"", admin));
        assertThat(api.post(CLUSTER + "/users", "{\"name\":\"anna\"}")).startsWith("HTTP/1.1 201");
        subscription = find("/sub/[\\w-]+", api.get(CLUSTER + "/users/anna/link"));
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> answersDns(master));
    }

    private int workDuringFlood(LoopbackNode master, RootApiClient api) throws IOException {
        long end = System.nanoTime() + FLOOD.toNanos();
        try (FloodAttack flood = new FloodAttack(master, master.port(DNS_PORT_OFFSET))) {
            await("the listeners are full").atMost(TIMEOUT).until(() -> flood.connections() > 3500);
            String joinString = api.joinString(600);
            Path home = Files.createDirectory(directory.resolve("worker"));
            try (LoopbackNode worker = new LoopbackNode(home, "join", joinString, "--node-name", "worker")) {
                assertThat(worker.commandLine()).contains("covey.jar").doesNotContain(joinString);
                await().atMost(TIMEOUT).until(() -> readyNodes(api) == 2);
                // A failed assertion inside until() ends the test; it is not tried again.
                await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> {
                    work(master, api);
                    return rounds >= 5 && System.nanoTime() - end > 0;
                });
            }
            return flood.connections();
        }
    }

    private void work(LoopbackNode master, RootApiClient api) throws IOException {
        long began = System.nanoTime();
        String close = "Connection: close\r\nHost: a";
        assertThat(api.raw(FloodAttack.post("/v1/session", login).replace("Host: a", close)))
                .startsWith("HTTP/1.1 201");
        assertThat(api.post(CLUSTER + "/users", "{\"name\":\"u%d\"}".formatted(rounds++)))
                .startsWith("HTTP/1.1 201");
        assertThat(api.raw("GET %s HTTP/1.1\r\n%s\r\n\r\n".formatted(subscription, close)))
                .startsWith("HTTP/1.1 200");
        assertThat(readyNodes(api)).isEqualTo(2);
        assertThat(answersDns(master)).isTrue();
        slowestMillis = Math.max(slowestMillis, (System.nanoTime() - began) / 1_000_000);
    }

    private static long readyNodes(RootApiClient api) {
        return api.nodes()
                .path("items")
                .valueStream()
                .filter(node -> node.at("/status/state").asString("").equalsIgnoreCase("ready"))
                .count();
    }

    private static boolean answersDns(LoopbackNode master) throws IOException {
        // The second length is invalid, so the server closes after its answer.
        String framed = "\0" + (char) FloodAttack.DNS_QUESTION.length() + FloodAttack.DNS_QUESTION + "\177\177";
        return RawConnections.talk(
                        RawConnections.open(master.port(DNS_PORT_OFFSET)), RawConnections.bytes(framed), 20_000)
                .contains("flood");
    }

    private static String find(String regex, String text) {
        Matcher matcher = Pattern.compile(regex).matcher(text);
        assertThat(matcher.find()).as(text).isTrue();
        return matcher.group();
    }
}
