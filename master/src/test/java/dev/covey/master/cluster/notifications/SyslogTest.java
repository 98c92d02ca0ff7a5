package dev.covey.master.cluster.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.wiring.ApiFixture;
import dev.covey.master.wiring.TestApiClient;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.AuditSpec;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.control.EngineFixture;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.task.TaskRunner;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SyslogTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final WebhookMessage ENTRY = new WebhookMessage(
            "7",
            Instant.parse("2030-01-01T00:00:00.123456789Z"),
            new EventSpec(EventSpec.Severity.NOTICE, "audit.user.create", "user/1", "admin:anna: name Jürgen"));

    private final TaskRunner tasks = new TaskRunner("syslog");

    @AfterEach
    void stop() {
        tasks.close();
    }

    /** Returns all that the next client sends. */
    private Future<String> receive(ServerSocket server) {
        FutureTask<String> received = new FutureTask<>(() -> {
            try (Socket client = server.accept()) {
                return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        });
        tasks.execute(received);
        return received;
    }

    @Test
    void eachMessageHasAHeaderAndItsLengthInBytes() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("::1"))) {
            Future<String> received = receive(server);
            new SyslogSender(tasks)
                    .send(SyslogTarget.parse("tcp://[::1]:" + server.getLocalPort()), "my lab", List.of(ENTRY, ENTRY));

            String line = "<109>1 2030-01-01T00:00:00.123Z - covey - audit - "
                    + Json.text(ENTRY.json("my lab").put("id", "7"));
            assertThat(received.get()).contains("Jürgen").isEqualTo(((line.length() + 1) + " " + line).repeat(2));
        }
    }

    @Test
    void tlsNeedsATrustedCertificateForTheServersName(@TempDir Path directory) throws Exception {
        SSLContext context = selfSigned(directory.resolve("keys"));
        SyslogSender trusting = new SyslogSender(tasks, context::getSocketFactory);
        try (ServerSocket server = context.getServerSocketFactory().createServerSocket(0, 1, LOOPBACK)) {
            SyslogTarget target = SyslogTarget.parse("tls://127.0.0.1:" + server.getLocalPort());
            Future<String> received = receive(server);
            trusting.send(target, "lab", List.of(ENTRY));
            assertThat(received.get()).contains(" lab covey ", "audit.user.create");

            var _ = receive(server);
            assertThatThrownBy(() -> new SyslogSender(tasks).send(target, "lab", List.of(ENTRY)))
                    .hasMessageContaining("TLS failed");
            var _ = receive(server);
            SyslogTarget otherName = SyslogTarget.parse("tls://localhost:" + server.getLocalPort());
            assertThatThrownBy(() -> trusting.send(otherName, "lab", List.of(ENTRY)))
                    .hasMessageContaining("TLS failed");
        }
    }

    private static SSLContext selfSigned(Path file) throws Exception {
        String keytool =
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
        String arguments = " -genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -storepass secret -keystore ";
        assertThat(new ProcessBuilder((keytool + arguments + file).split(" "))
                        .start()
                        .waitFor())
                .isZero();
        char[] password = "secret".toCharArray();
        KeyStore store = KeyStore.getInstance(file.toFile(), password);
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, password);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @Test
    void onlyAServerThatTakesTheTestMessageIsSaved() throws Exception {
        try (ApiFixture fixture = new ApiFixture();
                ServerSocket server = new ServerSocket(0, 1, LOOPBACK)) {
            TestApiClient root = fixture.start().root();
            String http = "{\"url\":\"tcp://%s\"}".formatted(fixture.address());
            assertThat(root.put("/v1/syslog", http).code()).isEqualTo("syslog_failed");
            assertThat(root.get("/v1/syslog").text()).isEqualTo("{}");

            String good = "{\"url\":\"tcp://127.0.0.1:%d\"}".formatted(server.getLocalPort());
            var _ = receive(server);
            assertThat(root.put("/v1/syslog", good).status()).isEqualTo(200);
            assertThat(root.get("/v1/syslog").text()).isEqualTo(good);
            Future<String> last = receive(server);
            assertThat(root.delete("/v1/syslog").status()).isEqualTo(204);
            assertThat(last.get()).contains("no longer sends the audit log here");
            assertThat(root.get("/v1/syslog").text()).isEqualTo("{}");
        }
    }

    @Test
    void entriesAreSentInOrderAndAgainAfterAFailure() {
        EngineFixture bench = new EngineFixture(NotificationController.syslog());
        bench.seed.cluster("c");
        audited(bench, "user.create");
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .put(SyslogTarget.ROW, Json.bytes(SyslogTarget.parse("tcp://example.org"))));
        bench.settle();
        audited(bench, "user.update");
        bench.started
                .getLast()
                .end()
                .completeExceptionally(new ProblemException(new Problem.Failed("syslog_failed", "Down.")));
        audited(bench, "user.delete");
        bench.pass(Duration.ofSeconds(15));

        assertThat(bench.started)
                .extracting(started -> ((SyslogEffect) started.effect())
                        .messages().stream()
                                .map(message -> message.event().reason())
                                .toList())
                .containsExactly(List.of("audit.user.update"), List.of("audit.user.update", "audit.user.delete"));
    }

    private static void audited(EngineFixture bench, String action) {
        Instant now = bench.time.now();
        bench.seed.commit(new TransactionBuilder(bench.store.view())
                .audit(
                        "%012x-0".formatted(now.toEpochMilli()),
                        now,
                        new AuditSpec("admin:anna", action, "user/1", "")));
        bench.pass(Duration.ofSeconds(3));
    }
}
