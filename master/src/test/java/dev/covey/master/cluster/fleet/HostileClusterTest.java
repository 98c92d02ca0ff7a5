package dev.covey.master.cluster.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ClusterAddresses;
import dev.covey.model.net.HostPort;
import dev.covey.pki.x509.PeerName;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A linked cluster can do no more harm than not to answer. */
@Timeout(60)
final class HostileClusterTest {

    private static final String TOKEN = "covey_secret-of-the-test";
    private static final byte[] BLOCK = "x".repeat(64 * 1024).getBytes(java.nio.charset.StandardCharsets.US_ASCII);

    private final Clock clock = Clock.system();
    private final ServerCertificates serverCertificates = ServerCertificates.make("theirs", clock);
    private final RemoteClient client = new RemoteClient(clock, Thread::startVirtualThread, Duration.ofSeconds(2));

    private Problem refusal(HostileServer server, String digest) {
        RemoteClusterAccess access = new RemoteClusterAccess(List.of(server.address()), digest, TOKEN);
        ProblemException refused = catchThrowableOfType(ProblemException.class, () -> client.fetchStatus(access));
        assertThat(refused.problem().message()).doesNotContain(TOKEN);
        return refused.problem();
    }

    private Problem refusal(HostileServer.Script script) {
        try (HostileServer server = new HostileServer(serverCertificates, script)) {
            return refusal(server, serverCertificates.digest());
        }
    }

    @Test
    void anEndlessBodyIsCutOff() {
        Problem refusal = refusal(out -> {
            HostileServer.text("HTTP/1.1 200 OK\nContent-Type: application/json\n\n")
                    .play(out);
            while (true) {
                out.write(BLOCK);
            }
        });
        assertThat(refusal).isInstanceOf(Problem.Unavailable.class);
    }

    @Test
    void aSlowlyTricklingResponseTimesOut() {
        Problem refusal = refusal(out -> {
            HostileServer.text("HTTP/1.1 200 OK\nContent-Length: 1000000\n\n").play(out);
            while (true) {
                out.write('x');
                out.flush();
                TaskRunner.pause(Duration.ofMillis(100));
            }
        });
        assertThat(refusal.message()).contains("the response timed out");
    }

    @Test
    void endlessHeadersAreCutOff() {
        Problem refusal = refusal(out -> {
            HostileServer.text("HTTP/1.1 200 OK\nX: ").play(out);
            while (true) {
                out.write(BLOCK);
            }
        });
        assertThat(refusal).isInstanceOf(Problem.Unavailable.class);
    }

    @Test
    void aRedirectIsNotFollowed() {
        try (HostileServer other = new HostileServer(serverCertificates, HostileServer.text(""))) {
            String to = "https://" + other.address() + "/v1/clusters/self";
            Problem refusal =
                    refusal(HostileServer.text("HTTP/1.1 302 Found\nContent-Length: 0\nLocation: " + to + "\n\n"));
            assertThat(refusal.code()).isEqualTo("not_a_cluster");
            assertThat(other.heard).isEmpty();
        }
    }

    @Test
    void nothingIsSentToAServerWithAnotherCa() {
        try (HostileServer server = new HostileServer(serverCertificates, HostileServer.text(""))) {
            Problem refusal = refusal(server, "ab".repeat(32));
            assertThat(refusal.message()).contains("its CA does not have the SHA-256");
            assertThat(server.heard).isEmpty();
        }
    }

    @Test
    void aNonClusterResponseIsRefusedAndLongTextIsTruncated() {
        String nonsense = "HTTP/1.1 200 OK\nContent-Type: application/json\nContent-Length: %d\n\n%s";
        assertThat(refusal(HostileServer.text(nonsense.formatted(2, "{}"))).code())
                .isEqualTo("not_a_cluster");
        String body = "{'id':'c','name':'%s','status':{'state':'Active','why':'a\\u001b[2Jb'}}"
                .formatted("n".repeat(5000))
                .replace('\'', '"');
        try (HostileServer server =
                new HostileServer(serverCertificates, HostileServer.text(nonsense.formatted(body.length(), body)))) {
            LinkedClusterSnapshot snapshot = client.fetchStatus(
                    new RemoteClusterAccess(List.of(server.address()), serverCertificates.digest(), TOKEN));
            assertThat(snapshot.name()).hasSizeLessThan(400);
            assertThat(snapshot.status().why()).isEqualTo("a [2Jb");
            assertThat(server.heard).singleElement().asString().contains("Bearer " + TOKEN);
        }
    }

    @Test
    void theNextMasterIsTriedIfOneIsUnreachable() {
        String body = "{\"id\":\"c\",\"status\":{\"state\":\"Active\"}}";
        try (HostileServer server = new HostileServer(
                serverCertificates,
                HostileServer.text("HTTP/1.1 200 OK\nContent-Length: %d\n\n%s".formatted(body.length(), body)))) {
            RemoteClusterAccess access = new RemoteClusterAccess(
                    List.of(new HostPort("127.0.0.1", 1), server.address()), serverCertificates.digest(), TOKEN);
            assertThat(client.fetchStatus(access).cluster()).isEqualTo("c");
        }
    }

    private RemoteClusterAccess knowing(HostPort given, HostPort master, HostPort node) {
        String authorities = TrustBundle.of(
                        serverCertificates.keys().authority().certificate())
                .pem();
        return new RemoteClusterAccess(
                List.of(given),
                serverCertificates.digest(),
                TOKEN,
                Optional.of(new ClusterAddresses(List.of(master), List.of(node), authorities)));
    }

    @Test
    void aWorkerRefersToTheMastersAndNeverSeesTheToken() {
        String body = "{\"masters\":[{\"host\":\"192.0.2.7\",\"port\":8443}]}";
        var answer = HostileServer.text("HTTP/1.1 200 OK\nContent-Length: %d\n\n%s".formatted(body.length(), body));
        try (var worker = new HostileServer(serverCertificates.tls(PeerName.node("theirs", "w1")), answer)) {
            var access = knowing(worker.address(), worker.address(), worker.address());

            assertThatThrownBy(() -> client.fetchStatus(access)).hasMessageContaining("not a master");
            assertThat(client.locate(access)).containsExactly(new HostPort("192.0.2.7", 8443));
            assertThat(worker.heard).singleElement().asString().doesNotContain(TOKEN);
        }
    }

    @Test
    void aClusterCannotNameAnAddressOfThisMachine() {
        try (var local = new HostileServer(serverCertificates, HostileServer.text(""))) {
            var access = knowing(new HostPort("127.0.0.2", 1), local.address(), local.address());

            assertThatThrownBy(() -> client.fetchStatus(access)).hasMessageContaining("local to this machine");
            assertThat(client.locate(access)).isEmpty();
            assertThat(local.heard).isEmpty();
        }
    }

    @Test
    void aWriteWithALostResponseHasAnUnknownOutcomeAndKeepsItsRequestId() {
        try (HostileServer server = new HostileServer(serverCertificates, _ -> {})) {
            RemoteClusterAccess access =
                    new RemoteClusterAccess(List.of(server.address()), serverCertificates.digest(), TOKEN);
            RemoteRequest write = new RemoteRequest("POST", "/v1/x", Map.of(), new byte[0], "request-7");
            ProblemException refused = catchThrowableOfType(ProblemException.class, () -> client.ask(access, write));
            assertThat(refused.problem()).isEqualTo(new Problem.Unknown("request-7"));
            assertThat(server.heard)
                    .isNotEmpty()
                    .allSatisfy(head -> assertThat(head).contains("Request-Id: request-7"));
        }
    }

    @Test
    void aRefusalAfterALostResponseLeavesTheOutcomeUnknown() {
        AtomicInteger attempts = new AtomicInteger();
        HostileServer.Script refusal = HostileServer.text("HTTP/1.1 503 Unavailable\nContent-Length: 0\n\n");
        try (HostileServer server = new HostileServer(serverCertificates, out -> {
            if (attempts.incrementAndGet() > 1) {
                refusal.play(out);
            }
        })) {
            RemoteClusterAccess access =
                    new RemoteClusterAccess(List.of(server.address()), serverCertificates.digest(), TOKEN);
            RemoteRequest write = new RemoteRequest("POST", "/v1/x", Map.of(), new byte[0], "request-7");
            assertThatThrownBy(() -> client.ask(access, write)).hasMessageContaining("outcome is unknown");
        }
    }
}
