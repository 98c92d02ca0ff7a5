package dev.covey.e2e.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.identity.TlsCredentials;
import dev.covey.pki.tls.ServerNames;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.client.GrpcDialer;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.Renewal;
import dev.covey.wire.v1.UsageBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** Join strings that are not good, and certificates that are foreign, or good in wrong hands. */
final class HostileJoins {

    private static final int SHORT = 500;
    private static final int FLOOD = 3000;

    private final LoopbackNode node;
    private final RootApiClient api;
    private final Path directory;

    HostileJoins(LoopbackNode node, RootApiClient api, Path directory) {
        this.node = node;
        this.api = api;
        this.directory = directory;
    }

    void all() throws Exception {
        String good = api.joinString(600);
        mutilated(good);
        CertifiedPeer peer = CertifiedPeer.joined(directory.resolve("mallory"), good);
        used(good);
        certificates(foreign());
        frames(peer);
        raft(peer);
    }

    private void mutilated(String good) throws Exception {
        for (String bad : List.of(
                good.substring(0, good.length() - 4),
                good + "AAAA",
                good.replace("covey1-", "covey9-"),
                good.substring(0, 40) + "AAAA" + good.substring(44),
                "covey1-",
                "covey1-" + "A".repeat(20_000))) {
            assertThatThrownBy(() -> CertifiedPeer.joined(directory.resolve("no"), bad))
                    .isInstanceOf(ProblemException.class);
        }
        LoopbackNode.Ended ended = node.covey("join", good.substring(0, 60), "--data-dir", "no");
        assertThat(ended.exit()).as(ended.output()).isEqualTo(2);
        assertThat(ended.output()).doesNotContain("Exception", "\tat ");
        for (String body : List.of(
                "{}",
                "{\"secretId\":\"x\",\"secret\":\"y\"}",
                "{\"secretId\":\"%s\",\"secret\":\"%s\",\"roles\":[\"master\"]}"
                        .formatted(UUID.randomUUID(), "A".repeat(43)))) {
            assertThat(api.post("/v1/join", body)).matches("(?s)HTTP/1.1 4.*");
        }
    }

    private void used(String good) {
        assertThatThrownBy(() -> CertifiedPeer.joined(directory.resolve("again"), good))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("join string");
    }

    /** A node of another cluster, with the names of this one. */
    private CertifiedPeer foreign() throws IOException {
        CertificateAuthority authority =
                CertificateAuthority.create("another", Instant.now(), IdGenerator.secure()::secret);
        P256Key key = P256Key.generate();
        CertificateTemplate order = CertificateTemplate.node("another", "n1", key.publicKey(), Set.of(), Set.of());
        return new CertifiedPeer(
                new TlsCredentials(
                        key.privateKey(), authority.issue(order, Instant.now(), IdGenerator.secure()::secret)),
                new TrustBundle(List.of(authority.certificate())));
    }

    /** Refused in the handshake, on every port where certificates count. */
    private void certificates(CertifiedPeer foreign) {
        for (int port : new int[] {3, 4, 5}) {
            for (SSLContext context : List.of(foreign.tls(), RawConnections.trustAll())) {
                boolean open = port == 3 && !context.equals(foreign.tls());
                String answer = spoken(context, node.port(port));
                assertThat(open || !answer.contains("200")).as(answer).isTrue();
            }
        }
    }

    private String spoken(SSLContext context, int port) {
        try {
            return RawConnections.talk(
                    RawConnections.tls(ServerNames.ofNode(self()), context, RawConnections.open(port), "h2"),
                    RawConnections.bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
                    SHORT);
        } catch (IOException e) {
            return "refused";
        }
    }

    /** A worker's own certificate, and everything but what a worker would say. */
    private void frames(CertifiedPeer peer) throws Exception {
        Heartbeat early = Heartbeat.newBuilder().setSeq(-1).build();
        ByteString huge = ByteString.copyFrom(new byte[3 << 20]);
        Register register =
                Register.newBuilder().setVersion("x".repeat(100_000)).build();
        for (FromAgent message : List.of(
                FromAgent.getDefaultInstance(),
                FromAgent.newBuilder().setHeartbeat(early).build(),
                FromAgent.newBuilder().setRegister(register).build(),
                FromAgent.newBuilder()
                        .setUsage(UsageBatch.newBuilder().setSeq(-5))
                        .build(),
                FromAgent.newBuilder()
                        .setRenewal(Renewal.newBuilder().setSigningRequest(huge))
                        .build())) {
            session(peer, message, 3);
        }
        session(peer, FromAgent.newBuilder().setHeartbeat(early).build(), FLOOD);
    }

    private void session(CertifiedPeer peer, FromAgent message, int times) throws Exception {
        CountDownLatch closed = new CountDownLatch(1);
        try (TaskRunner tasks = new TaskRunner("mallory");
                GrpcDialer dialer = new GrpcDialer(peer::tls, tasks)) {
            HostPort port = new HostPort("127.0.0.1", node.port(4));
            MasterStream stream = dialer.dial(self(), port, new Listening(closed));
            for (int i = 0; i < times; i++) {
                stream.send(message);
            }
            assertThat(closed.await(30, TimeUnit.SECONDS)).as("sent away").isTrue();
            stream.close();
        }
    }

    private record Listening(CountDownLatch end) implements MasterStreamListener {
        @Override
        public void onMessage(FromMaster message) {}

        @Override
        public void closed(String why) {
            end.countDown();
        }
    }

    private String self() {
        return Json.readTree(read("node.json")).path("nodeId").asString();
    }

    private byte[] read(String file) {
        try {
            return java.nio.file.Files.readAllBytes(node.directory().resolve(file));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    /** On the masters' port a worker is nobody. */
    private void raft(CertifiedPeer peer) {
        String answer = spoken(peer.tls(), node.port(5));
        assertThat(answer).doesNotContain("Exception", "\tat ");
    }
}
