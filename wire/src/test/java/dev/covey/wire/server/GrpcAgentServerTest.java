package dev.covey.wire.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.covey.model.net.HostPort;
import dev.covey.pki.RandomSource;
import dev.covey.pki.ca.CertificateAuthority;
import dev.covey.pki.ca.CertificateTemplate;
import dev.covey.pki.ca.SigningRequest;
import dev.covey.pki.identity.NodeIdentity;
import dev.covey.pki.tls.ExpectedPeer;
import dev.covey.pki.tls.MemberPolicy;
import dev.covey.pki.tls.MemberTrustManager;
import dev.covey.pki.tls.ReloadableCredentials;
import dev.covey.pki.tls.ReloadingKeyManager;
import dev.covey.pki.tls.TlsContexts;
import dev.covey.pki.tls.TrustEvents;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.TrustBundle;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.client.GrpcDialer;
import dev.covey.wire.client.MasterStream;
import dev.covey.wire.client.MasterStreamListener;
import dev.covey.wire.link.MultipathServer;
import dev.covey.wire.request.BlockingBidiStream;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequestInput;
import dev.covey.wire.v1.Renewal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GrpcAgentServerTest {
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Instant NOW = Instant.parse("2031-05-06T07:08:09Z");
    private static final RandomSource RANDOM = RandomSource.of(new SecureRandom());

    private final CertificateAuthority authority = CertificateAuthority.create("c1", NOW, RANDOM);
    private final NodeIdentity master = identity("m1");
    private final NodeIdentity worker = identity("w1");
    private final RecordingHandler recorder = new RecordingHandler();
    private final MultipathServer links = new MultipathServer(Map.of(), Runnable::run, "");
    private final List<String> answers = new CopyOnWriteArrayList<>();
    private final BlockingQueue<BlockingBidiStream<NodeReply, NodeRequestInput>> exchanges =
            new LinkedBlockingQueue<>();
    private final List<String> ends = new CopyOnWriteArrayList<>();
    private GrpcDialer dialer;
    private GrpcAgentServer server;

    /** Remembers who came and what they said. */
    private static final class RecordingHandler implements AgentStreamAcceptor {
        final List<AgentStream> lines = new CopyOnWriteArrayList<>();
        final List<FromAgent> heard = new CopyOnWriteArrayList<>();
        final AtomicInteger closed = new AtomicInteger();

        @Override
        public Listener opened(AgentStream stream) {
            lines.add(stream);
            stream.requestNext();
            return new Listener() {
                @Override
                public void onMessage(FromAgent message) {
                    heard.add(message);
                }

                @Override
                public void ready() {}

                @Override
                public void closed() {
                    closed.incrementAndGet();
                }
            };
        }
    }

    private NodeIdentity identity(String node) {
        P256Key key = P256Key.generate();
        var request = SigningRequest.read(SigningRequest.create(key));
        var order = CertificateTemplate.node("c1", node, request.key(), Set.of(), Set.of("127.0.0.1"));
        return new NodeIdentity(key, authority.issue(order, NOW, RANDOM), TrustBundle.of(authority.certificate()));
    }

    private static SSLContext tls(NodeIdentity identity) {
        return TlsContexts.context(
                new ReloadingKeyManager(new ReloadableCredentials(identity.credentials())),
                new MemberTrustManager(
                        identity::authorities,
                        peer -> MemberPolicy.allowed(),
                        ExpectedPeer.namedByHost(),
                        TrustEvents.none(),
                        () -> NOW));
    }

    @BeforeEach
    void serve() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        server = new GrpcAgentServer(
                new InetSocketAddress(loopback, 0),
                tls(master),
                recorder,
                (_, bidiStream) -> exchanges.add(bidiStream),
                links,
                Clock.system());
        dialer = new GrpcDialer(() -> tls(worker), Runnable::run);
    }

    @AfterEach
    void stop() {
        dialer.close();
        server.close();
    }

    private MasterStream dial(String node) {
        return dialer.dial(node, new HostPort("127.0.0.1", server.port()), new MasterStreamListener() {
            @Override
            public void onMessage(FromMaster message) {
                answers.add(
                        message.getMessageCase() + " " + message.getHeartbeat().getSeq());
            }

            @Override
            public void closed(String why) {
                ends.add(why);
            }
        });
    }

    private static FromAgent beat(long seq) {
        return FromAgent.newBuilder()
                .setHeartbeat(Heartbeat.newBuilder().setSeq(seq))
                .build();
    }

    private static FromMaster seen(long seq) {
        return FromMaster.newBuilder()
                .setHeartbeat(HeartbeatSeen.newBuilder().setSeq(seq))
                .build();
    }

    @Test
    void anAgentIsIdentifiedByItsCertificateAndMessagesFlowBothWays() {
        dial("m1").send(beat(1));
        await().atMost(LONG).until(() -> recorder.heard.size() == 1);
        AgentStream stream = recorder.lines.getFirst();
        stream.send(seen(1));
        await().atMost(LONG).until(() -> answers.size() == 1);

        assertThat(stream.caller().node()).isEqualTo("w1");
        assertThat(stream.caller().keyPin()).isEqualTo(worker.key().pin());
        assertThat(answers).containsExactly("HEARTBEAT 1");
    }

    @Test
    void unfinishedHandshakesDisplaceEachOtherButNoAgent() throws IOException {
        dial("m1").send(beat(1));
        await().atMost(LONG).until(() -> recorder.heard.size() == 1);
        List<Socket> strangers = new ArrayList<>();
        try {
            for (int i = 0; i <= HandshakeLimiter.MAX_PER_NETWORK; i++) {
                strangers.add(new Socket(InetAddress.getLoopbackAddress(), server.port()));
            }
            strangers.getFirst().setSoTimeout((int) LONG.toMillis());
            var _ = strangers.getFirst().getInputStream().readAllBytes();

            recorder.lines.getFirst().send(seen(1));
            dial("m1").send(beat(1));
            await().atMost(LONG).until(() -> answers.size() == 1 && recorder.heard.size() == 2);
            assertThat(ends).isEmpty();
        } finally {
            for (Socket stranger : strangers) {
                stranger.close();
            }
        }
    }

    @Test
    void messagesAreDeliveredOnlyOnDemand() {
        var agent = dial("m1");
        agent.send(beat(1));
        agent.send(beat(2));
        await().atMost(LONG).until(() -> recorder.heard.size() == 1);
        AgentStream stream = recorder.lines.getFirst();
        stream.send(seen(1));
        await().atMost(LONG).until(() -> answers.size() == 1);
        assertThat(recorder.heard).hasSize(1);

        stream.requestNext();

        await().atMost(LONG).until(() -> recorder.heard.size() == 2);
    }

    @Test
    void eitherSideMayCloseTheStreamAndTheOtherIsNotifiedOnce() {
        dial("m1").send(beat(1));
        await().atMost(LONG).until(() -> recorder.heard.size() == 1);
        recorder.lines.getFirst().send(seen(7));
        recorder.lines.getFirst().close();
        await().atMost(LONG).until(() -> ends.size() == 1 && recorder.closed.get() == 1);
        assertThat(answers).containsExactly("HEARTBEAT 7");

        var second = dial("m1");
        second.send(beat(1));
        await().atMost(LONG).until(() -> recorder.heard.size() == 2);
        second.close();
        await().atMost(LONG).until(() -> recorder.closed.get() == 2);

        recorder.lines.getLast().send(seen(8));
        recorder.lines.getLast().close();
        assertThat(answers).hasSize(1);
    }

    @Test
    void aNodeRequestIsAnsweredOnItsOwnStream() throws InterruptedException {
        BlockingBidiStream<NodeRequestInput, NodeReply> node = dial("m1").openReply();
        assertThat(node.send(NodeReply.newBuilder().setRequestId("e1").build())).isTrue();
        BlockingBidiStream<NodeReply, NodeRequestInput> here = exchanges.poll(LONG.toSeconds(), TimeUnit.SECONDS);
        assertThat(here.next(LONG)).map(NodeReply::getRequestId).hasValue("e1");

        here.send(NodeRequestInput.newBuilder().setEndOfInput(true).build());
        assertThat(node.next(LONG)).map(NodeRequestInput::getEndOfInput).hasValue(true);
        node.close();
        assertThat(here.next(LONG)).isEmpty();
        assertThat(here.isExhausted()).isTrue();
        here.close();
        assertThat(node.next(LONG)).isEmpty();
        assertThat(node.isExhausted()).isTrue();
    }

    @Test
    void aSlowReaderAppliesBackpressure() throws InterruptedException {
        BlockingBidiStream<NodeRequestInput, NodeReply> node = dial("m1").openReply();
        NodeReply much = NodeReply.newBuilder()
                .setOutput(ByteString.copyFrom(new byte[64 << 10]))
                .build();
        AtomicInteger sent = new AtomicInteger();
        Thread speaking = Thread.startVirtualThread(() -> {
            try {
                while (sent.get() < 1_000 && node.send(much)) {
                    sent.incrementAndGet();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        BlockingBidiStream<NodeReply, NodeRequestInput> here = exchanges.poll(LONG.toSeconds(), TimeUnit.SECONDS);
        await().atMost(LONG).until(() -> speaking.getState() == Thread.State.TIMED_WAITING);
        assertThat(sent).hasValueLessThan(100);

        int heard = 0;
        while (heard < 1_000 && here.next(LONG).isPresent()) {
            heard++;
        }
        assertThat(heard).isEqualTo(1_000);
        here.close();
    }

    @Test
    void anOverlongMessageEndsTheSession() {
        dial("m1")
                .send(FromAgent.newBuilder()
                        .setRenewal(Renewal.newBuilder().setSigningRequest(ByteString.copyFrom(new byte[3 << 20])))
                        .build());

        await().atMost(LONG).until(() -> ends.size() == 1);
        await().atMost(LONG).until(() -> recorder.lines.isEmpty() || recorder.closed.get() == 1);
        assertThat(recorder.heard).isEmpty();
    }

    @Test
    void nothingIsSentToAMasterOtherThanTheDialledOne() {
        dial("m2").send(beat(1));

        await().atMost(LONG).until(() -> ends.size() == 1);
        assertThat(recorder.heard).isEmpty();
    }

    @Test
    void aConnectionWithoutAHandshakeIsClosed() throws IOException {
        try (Socket mute = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            mute.setSoTimeout((int) LONG.toMillis());
            InputStream in = mute.getInputStream();

            assertThat(in.read()).isEqualTo(-1);
        }
        assertThat(recorder.lines).isEmpty();
    }

    @Test
    void aRemovedNodeIsNotifiedBeforeItIsDisconnected() {
        MasterStream stream = dial("m1");
        stream.send(beat(1));
        await().atMost(LONG).until(() -> recorder.heard.size() == 1);
        assertThat(stream.isConnected()).isTrue();

        server.disconnectRemoved("w2"::equals);
        server.disconnectRemoved("w2"::equals);
        server.disconnectRemoved("w1"::equals);
        recorder.lines.getFirst().send(seen(1));
        await().atMost(LONG).until(() -> answers.size() == 1);
        assertThat(ends).isEmpty();
        server.disconnectRemoved("w1"::equals);

        await().atMost(LONG).until(() -> ends.size() == 1 && recorder.closed.get() == 1);
        await().atMost(LONG).until(() -> !stream.isConnected());
    }
}
