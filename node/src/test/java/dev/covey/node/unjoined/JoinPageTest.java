package dev.covey.node.unjoined;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.join.JoinSecret;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.net.FreePorts;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers, and people who err, at the page of a machine that belongs to no cluster. */
@Tag("integration")
class JoinPageTest {

    private static final int PORT_BASE = FreePorts.block();
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    private final CountDownLatch end = new CountDownLatch(1);
    private final CompletableFuture<String> printed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> joined = new CompletableFuture<>();
    private final TaskRunner tasks = new TaskRunner("test");

    @SuppressWarnings("NullAway.Init")
    private JoinPageClient client;

    @SuppressWarnings("NullAway.Init")
    private String code;

    @BeforeEach
    void open() throws Exception {
        NodePorts ports = NodePorts.at(PORT_BASE);
        NodePlan plan = new NodePlan(
                "bare",
                "",
                List.of(new NodeLink(0, "127.0.0.1", 0)),
                "127.0.0.1",
                ports,
                "127.0.0.1",
                Optional.empty(),
                Optional.empty());
        DataDirectory directory = new DataDirectory(temp.resolve("covey"));
        assertThat(UnjoinedMachine.is(directory)).isTrue();
        UnjoinedMachine unjoined =
                new UnjoinedMachine(directory, plan, "1.0.0", printed::complete, temp.resolve("run"));
        tasks.execute(() -> {
            try {
                joined.complete(unjoined.awaitJoinedOr(end));
            } catch (RuntimeException e) {
                printed.completeExceptionally(e);
                joined.completeExceptionally(e);
            }
        });
        Matcher link = Pattern.compile("https://127\\.0\\.0\\.1:(\\d+)/#(\\S+)")
                .matcher(printed.get(SOON.toSeconds(), TimeUnit.SECONDS));
        assertThat(link.find()).isTrue();
        code = link.group(2);
        client = new JoinPageClient(Integer.parseInt(link.group(1)), temp);
    }

    @AfterEach
    void closeAndLeaveNothing() throws Exception {
        end.countDown();
        try {
            assertThat(joined.get(SOON.toSeconds(), TimeUnit.SECONDS)).isFalse();
        } finally {
            tasks.close();
        }
        assertThat(temp.resolve("covey")).doesNotExist();
        assertThat(temp.resolve("run")).doesNotExist();
    }

    private static String string(NodeRole role, int port) {
        return new JoinString(
                        List.of(new HostPort("127.0.0.1", port)),
                        "ab".repeat(32),
                        IdGenerator.secure().id(),
                        JoinSecret.generate(IdGenerator.secure()::secret),
                        Set.of(role),
                        Instant.parse("2100-01-01T00:00:00Z"))
                .text();
    }

    private String asked(String given, String joinString) {
        return "{\"code\":\"" + given + "\",\"joinString\":\"" + joinString + "\"}";
    }

    private String state() {
        return client.get("/state", "-H", "Covey-Code: " + code);
    }

    @Test
    void anonymousClientsGetOnlyAPageWithoutSecretsAndHealthProbes() throws Exception {
        String page = client.get("/", "-i");
        assertThat(page)
                .contains("belongs to no cluster", "script-src 'sha256-", "frame-ancestors 'none'")
                .containsIgnoringCase("x-content-type-options: nosniff")
                .doesNotContainIgnoringCase("set-cookie")
                .doesNotContain("unsafe-inline", code, "http://", "bare");
        assertThat(client.get("/livez")).startsWith("200 ").contains("ok");
        assertThat(client.get("/readyz")).startsWith("503 ").contains("unjoined");
        assertThat(client.get("/state")).startsWith("403 ").contains("wrong_code");
        assertThat(client.get("/v1/clusters")).startsWith("404 ");
        assertThat(client.get("/join")).startsWith("405 ");
        assertThat(state()).startsWith("200 ").contains("idle", "bare", "127.0.0.1");
        Path file = temp.resolve("run").toFile().listFiles()[0].toPath();
        assertThat(Files.readString(file).strip()).isEqualTo(code);
        assertThat(Files.getPosixFilePermissions(file)).hasSize(2);
    }

    @Test
    void requestsWithoutTheCodeAreRefused() {
        String good = string(NodeRole.WORKER, 1);
        assertThat(client.post(asked("", good))).startsWith("403 ").contains("wrong_code");
        assertThat(client.post("{}")).startsWith("403 ");
        assertThat(client.post("{\"code\":[1]}")).startsWith("403 ");
        assertThat(client.post("{\"code\":")).startsWith("400 ");
        assertThat(state()).contains("idle");
        for (int i = 0; i < 5; i++) {
            assertThat(client.post(asked("2222-2222-2222-2222", good))).startsWith("403 ");
        }
        assertThat(client.post(asked(code, good))).startsWith("429 ").contains("code_locked");
        assertThat(state()).startsWith("429 ");
    }

    @Test
    void otherSitesAndNamesAreRefusedEvenWithTheCode() {
        String body = asked(code, string(NodeRole.WORKER, 1));
        for (String header : List.of(
                "Host: evil.example:8443",
                "Origin: https://evil.example",
                "Origin: null",
                "Sec-Fetch-Site: cross-site",
                "Sec-Fetch-Site: same-site")) {
            assertThat(client.post(body, "-H", header))
                    .as(header)
                    .startsWith("403 ")
                    .contains("foreign_request");
        }
        assertThat(client.post(body, "-H", "Content-Type: text/plain")).startsWith("415 ");
        assertThat(client.get("/", "-H", "Host: evil.example")).startsWith("403 ");
        assertThat(state()).contains("idle");
    }

    @Test
    void oversizedBodiesAndInvalidJoinStringsAreRefused() {
        assertThat(client.post(asked(code, "x".repeat(40_000)))).startsWith("413 ");
        // A stranger who goes on sending far beyond the limit loses the connection.
        assertThat(client.post(asked(code, "x".repeat(3_000_000)))).matches("(413|000) .*");
        assertThat(client.post(asked(code, ""))).startsWith("400 ").contains("join_string");
        assertThat(client.post(asked(code, "covey"))).startsWith("400 ").contains("join_string");
        assertThat(state()).contains("idle");
    }

    /** A master's ports are checked, so the page steps aside and comes back with all faults. */
    @Test
    void oneJoinRunsAtATimeAndReportsAllProblems() throws Exception {
        try (ServerSocket mute = new ServerSocket(0)) {
            String worker = asked(code, string(NodeRole.WORKER, mute.getLocalPort()));
            assertThat(client.post(worker)).startsWith("202 ").contains("running");
            assertThat(client.post(worker)).startsWith("409 ").contains("join_running");
            // A closed port would be taken for a master that restarts.
            Thread.startVirtualThread(() -> dropConnections(mute));
            Awaitility.await().atMost(SOON).until(() -> state().contains("\"failed\""));
        }
        try (ServerSocket _ = new ServerSocket(NodePorts.at(PORT_BASE).raft())) {
            String _ = client.post(asked(code, string(NodeRole.MASTER, 1)));
            Awaitility.await().atMost(SOON).until(() -> state().startsWith("200 ") && state().contains("(masters)"));
        }
        assertThat(state())
                .contains("No master of the join string answers", "Cannot open port", "\"failed\"")
                .doesNotContain("(console and API)");
    }

    private static void dropConnections(ServerSocket server) {
        try {
            while (!server.isClosed()) {
                server.accept().close();
            }
        } catch (IOException e) {
            // The test has closed it.
        }
    }
}
