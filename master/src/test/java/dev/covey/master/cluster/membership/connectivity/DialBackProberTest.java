package dev.covey.master.cluster.membership.connectivity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.pki.join.DialProof;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DialBackProberTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("198.51.100.7");

    private final TaskRunner tasks = new TaskRunner("dial");
    private final DialProof proof = DialProof.generate(IdGenerator.secure()::secret);
    private final DialBackProber dialBack = new DialBackProber(tasks, IdGenerator.secure(), Clock.system());
    private final List<ServerSocket> serverSockets = new ArrayList<>();
    private final AtomicInteger visits = new AtomicInteger();

    @AfterEach
    void stop() throws IOException {
        for (ServerSocket serverSocket : serverSockets) {
            serverSocket.close();
        }
        tasks.close();
    }

    /** What a visitor meets. */
    private interface Behavior {
        void meet(Socket visitor) throws IOException;
    }

    private int serverSocket(Behavior behavior) throws IOException {
        ServerSocket serverSocket = new ServerSocket(0, 10, HERE);
        serverSockets.add(serverSocket);
        tasks.execute(() -> {
            try (Socket visitor = serverSocket.accept()) {
                visits.incrementAndGet();
                behavior.meet(visitor);
            } catch (IOException e) {
                // The dialler hung up, or the test is over.
            }
        });
        return serverSocket.getLocalPort();
    }

    private int own(DialProof with) throws IOException {
        return serverSocket(visitor -> {
            with.answer(visitor.getInputStream(), visitor.getOutputStream());
            assertThat(visitor.getInputStream().read()).isEqualTo(-1);
        });
    }

    private static int closed() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, HERE)) {
            return taken.getLocalPort();
        }
    }

    private List<DialBackResult> dial(InetAddress origin, String address, int... ports) {
        List<DialBackTarget> aims = new ArrayList<>();
        for (int port : ports) {
            aims.add(new DialBackTarget(new NodeLink(0, address, 0), "raft", port));
        }
        return dialBack.dial("j", origin, aims, proof).stream()
                .map(DialBackProber.Finding::reached)
                .toList();
    }

    @Test
    void onlyTheRequestingMachinePassesTheDialBack() throws IOException {
        int mine = own(proof);
        int another = own(DialProof.generate(IdGenerator.secure()::secret));
        int mute = serverSocket(
                visitor -> assertThat(visitor.getInputStream().readNBytes(33)).hasSize(32));
        int chatty = serverSocket(visitor -> visitor.getOutputStream().write(new byte[5000]));
        assertThat(dial(HERE, "127.0.0.1", mine, another, mute, chatty, closed()))
                .containsExactly(
                        DialBackResult.YES,
                        DialBackResult.ANOTHER,
                        DialBackResult.ANOTHER,
                        DialBackResult.ANOTHER,
                        DialBackResult.SILENT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.8.9.10",
                "::1",
                "::ffff:127.0.0.1",
                "0.0.0.0",
                "169.254.169.254",
                "fe80::1",
                "224.0.0.1",
                "ff02::1",
                "localhost"
            })
    void aMasterRefusesToDialItselfOrLinkLocalAddresses(String address) throws IOException {
        int port = own(proof);
        assertThat(dial(ELSEWHERE, address, port)).containsExactly(DialBackResult.BARRED);
        assertThat(visits).hasValue(0);
    }

    @Test
    void anUnresolvableNameIsReportedAsSilent() {
        assertThat(dial(ELSEWHERE, "no-such-host.invalid", 1)).containsExactly(DialBackResult.SILENT);
    }

    @Test
    void aMasterIsDialledOnEachLinkAndPort() {
        List<NodeLink> links = List.of(new NodeLink(0, "192.0.2.1", 0), new NodeLink(3, "192.0.2.2", 9));
        assertThat(DialBackTarget.at(Set.of(NodeRole.MASTER), links, NodePorts.at(NodePorts.DEFAULT_BASE)))
                .extracting(target -> target.link().number() + " " + target.use() + " " + target.port())
                .containsExactly(
                        "0 https 8443", "0 agents 8444", "0 raft 8445", "3 https 8443", "3 agents 8444", "3 raft 8445");
        assertThat(DialBackTarget.at(Set.of(NodeRole.WITNESS), links, NodePorts.at(NodePorts.DEFAULT_BASE)))
                .extracting(DialBackTarget::port)
                .containsExactly(8445, 8445);
        assertThat(DialBackTarget.at(Set.of(NodeRole.WORKER), links, NodePorts.at(NodePorts.DEFAULT_BASE)))
                .isEmpty();
    }

    @Test
    void dialBacksAreRateLimitedPerJoinString() {
        FakeClock clock = new FakeClock();
        DialBackRateLimiter limiter = new DialBackRateLimiter(clock);
        for (int i = 0; i < DialBackRateLimiter.A_MINUTE; i++) {
            limiter.take("one");
        }
        assertThatThrownBy(() -> limiter.take("one"))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("a minute");
        limiter.take("another");
        clock.advance(Duration.ofSeconds(61));
        limiter.take("one");
    }
}
