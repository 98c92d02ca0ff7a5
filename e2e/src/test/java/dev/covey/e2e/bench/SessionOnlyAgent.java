package dev.covey.e2e.bench;

import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.json.Json;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.join.JoinString;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.v1.Capacity;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.Register;
import dev.covey.wire.v1.StatusReport;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A worker that runs nothing. It joins through the API, has its own key and its own connection with mutual TLS, and
 * sends heartbeats as the master asks. Thread-safe.
 */
final class SessionOnlyAgent implements MasterStreamListener {

    private static final Metrics METRICS = Metrics.newBuilder()
            .setCpu(0.01)
            .setMemoryUsedBytes(1 << 28)
            .setMemoryTotalBytes(1 << 30)
            .setDiskUsedBytes(1L << 32)
            .setDiskTotalBytes(1L << 34)
            .build();

    private static final Duration RECONNECT = Duration.ofSeconds(5);

    private final Clock clock = Clock.system();
    private final SSLContext tls;
    private final String version;
    private @Nullable MasterStream stream;
    private long heartbeatNanos;
    private long dueAt = System.nanoTime();
    private long sequence;
    private int sessions;

    private SessionOnlyAgent(SSLContext tls, String version) {
        this.tls = tls;
        this.version = version;
    }

    /** Joins a worker with an address that nothing ever dials. */
    static SessionOnlyAgent join(HttpLoad master, JoinString string, String version, int number) {
        P256Key key = P256Key.generate();
        String address = "127.1.%d.%d".formatted(number / 250, number % 250 + 1);
        ObjectNode request = Json.object()
                .put("secretId", string.secretId())
                .put("secret", string.secret().text())
                .put("name", "w" + number)
                .put("signingRequest", Base64.getEncoder().encodeToString(SigningRequest.create(key)))
                .put("publicAddress", address)
                .put("version", version)
                .put("clockMillis", Clock.system().millis());
        request.putArray("roles").add("worker");
        request.putArray("links")
                .addObject()
                .put("number", 0)
                .put("address", address)
                .put("priority", 0);
        request.set("ports", Json.tree(NodePorts.at(NodePorts.DEFAULT_BASE)));
        JsonNode reply = Json.readTree(Json.utf8(master.send("POST", "/v1/join", request.toString())));
        TrustBundle authorities = new TrustBundle(certificates(reply.path("authorities")));
        NodeIdentity identity = new NodeIdentity(key, certificates(reply.path("chain")), authorities);
        return new SessionOnlyAgent(
                TlsContexts.context(
                        new ReloadingKeyManager(new ReloadableCredentials(identity.credentials())),
                        new MemberTrustManager(
                                () -> authorities,
                                _ -> MemberPolicy.allowed(),
                                ExpectedPeer.any(),
                                TrustEvents.none(),
                                Clock.system())),
                version);
    }

    private static List<X509Certificate> certificates(JsonNode encoded) {
        return encoded.valueStream()
                .map(each -> PemCodec.certificate(Base64.getDecoder().decode(each.asString())))
                .toList();
    }

    SSLContext tls() {
        return tls;
    }

    /** How many sessions the master has welcomed. More than one means that a session was lost. */
    synchronized int sessions() {
        return sessions;
    }

    /** Opens a session or sends a heartbeat, if that is due. */
    synchronized void step(Function<SessionOnlyAgent, MasterStream> dial) {
        long now = System.nanoTime();
        if (now - dueAt < 0) {
            return;
        }
        if (stream == null) {
            stream = dial.apply(this);
            send(FromAgent.newBuilder()
                    .setRegister(Register.newBuilder()
                            .setVersion(version)
                            .setBootId("boot")
                            .setClockMillis(clock.millis())));
        } else if (heartbeatNanos > 0) {
            dueAt = Math.max(dueAt + heartbeatNanos, now);
            send(FromAgent.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder()
                            .setSeq(++sequence)
                            .setMetrics(METRICS)
                            .setClockMillis(clock.millis())));
        }
    }

    private void send(FromAgent.Builder message) {
        if (stream != null) {
            stream.send(message.build());
        }
    }

    @Override
    public synchronized void onMessage(FromMaster message) {
        if (message.hasWelcome()) {
            sessions++;
            heartbeatNanos =
                    Duration.ofMillis(message.getWelcome().getHeartbeatMillis()).toNanos();
            dueAt = System.nanoTime();
            Capacity.Builder capacity = Capacity.newBuilder().setCpuMillis(1000).setMemoryBytes(1 << 30);
            send(FromAgent.newBuilder()
                    .setReport(StatusReport.newBuilder().setSeq(1).setCapacity(capacity)));
        }
    }

    @Override
    public synchronized void closed(String why) {
        stream = null;
        heartbeatNanos = 0;
        dueAt = System.nanoTime() + RECONNECT.toNanos();
    }
}
