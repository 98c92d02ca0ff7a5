package dev.covey.agent.elastic.balancer.floating;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.FloatingAddressItem;
import dev.covey.wire.v1.MemberItem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two workers in network namespaces, with the real HAProxy and keepalived. The test is their client and member. */
@Tag("integration")
final class FloatingAddressTest {

    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String SUBNET = "10.213.12.";
    private static final String FLOATING = SUBNET + 60;
    private static final String OK = "HTTP/1.1 200";

    private final String bridge = "cvf" + ProcessHandle.current().pid();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private HttpServer member;
    private BalancerMachine first;
    private BalancerMachine second;

    @BeforeEach
    void begin(@TempDir Path directory) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        HostPrograms programs = HostPrograms.system();
        assumeTrue(
                Stream.of("haproxy", "keepalived", "nft")
                        .allMatch(name -> programs.find(name).isPresent()),
                "needs haproxy, keepalived and nft");
        // A fixed hardware address: a bridge otherwise changes its own with its ports.
        BalancerMachine.run("ip link add %1$s address 02:00:00:00:0c:01 type bridge".formatted(bridge));
        opened.add(() -> BalancerMachine.run("ip link del " + bridge));
        BalancerMachine.run("ip addr add %2$s1/24 dev %1$s; ip link set %1$s up".formatted(bridge, SUBNET));
        member = HttpServer.create(new InetSocketAddress(SUBNET + 1, 0), 0);
        member.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        member.start();
        opened.add(() -> member.stop(0));
        first = new BalancerMachine(bridge, "a", SUBNET + 2, directory);
        opened.add(first);
        second = new BalancerMachine(bridge, "b", SUBNET + 3, directory);
        opened.add(second);
    }

    @AfterEach
    void end() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void theAddressFollowsTheWorkerThatCanServe() throws Exception {
        first.assign(balancer(floating()));
        awaitHolder(first, second);
        until(() -> first.status().filter(s -> s.getFloating().getHeld()).isPresent());
        second.assign(balancer(floating()));
        until(() -> second.status().isPresent());

        aDrainKeepsOpenConnections();
        aDeadHaproxyLosesItEvenWithoutAnAgent();
        oneOfTwoHoldersYieldsAfterAPartition();
        aNewConnectionSucceedsWithinThreeSecondsOfAPowerCut();
    }

    @Test
    void aWorkerInAnotherSubnetSaysSo() throws IOException {
        first.assign(balancer(floating().setAddress("10.213.13.60")));
        until(() -> first.status().isPresent());
        assertThat(first.status().orElseThrow().getFloating().getProblem()).contains("none of this worker's subnets");
    }

    @Test
    void aNeighboursAddressIsNotTaken() throws IOException {
        first.assign(balancer(floating().setAddress(SUBNET + 1)));

        until(() -> first.status()
                .filter(status -> !status.getFloating().getProblem().isEmpty())
                .isPresent());
        assertThat(first.status().orElseThrow().getFloating().getProblem())
                .contains("Another machine has this address", "02:00:00:00:0c:01");
        assertThat(first.inside("ip addr")).doesNotContain(SUBNET + "1/");
    }

    private void aDrainKeepsOpenConnections() throws IOException {
        try (Socket old = connect(BOUND)) {
            assertThat(post(old)).startsWith(OK);
            second.assign(balancer(floating().setPredecessor(first.address)));
            until(() -> second.status().orElseThrow().getFloating().getKnowsPredecessor());
            first.assign(balancer(floating().setWithdrawn(true)));
            until(() -> {
                assertThat(post(old)).startsWith(OK);
                assertThat(postAnew(BOUND)).startsWith(OK);
                return second.has(FLOATING) && !first.has(FLOATING);
            });
            BalancerMachine.run("ip neigh flush dev " + bridge);
            assertThat(post(old)).startsWith(OK);
            assertThat(BalancerMachine.run("ip neigh show " + FLOATING))
                    .contains(second.inside("cat /sys/class/net/eth0/address").strip());
            assertThat(postAnew(BOUND)).startsWith(OK);
        }
        first.assign(balancer(floating()));
        second.assign(balancer(floating()));
        until(() -> !first.inside("ip addr").contains(FLOATING)
                && second.inside("nft list tables").isEmpty());
    }

    private void aDeadHaproxyLosesItEvenWithoutAnAgent() throws IOException {
        second.killAgent();
        second.kill("haproxy");
        awaitHolder(first, second);
        second.assign(balancer(floating()));
        until(() -> second.status().isPresent());
    }

    private void oneOfTwoHoldersYieldsAfterAPartition() throws IOException {
        first.isolate(true);
        second.isolate(true);
        until(() -> first.has(FLOATING) && second.has(FLOATING));
        first.isolate(false);
        second.isolate(false);
        // Among equals, the higher address wins.
        awaitHolder(second, first);
    }

    /** Timers decide this, not the processor: the holder is replaced after 1.6 seconds at most. */
    private void aNewConnectionSucceedsWithinThreeSecondsOfAPowerCut() throws IOException {
        first.killAgent();
        second.losePower();
        Clock clock = Clock.system();
        long cut = clock.nanos();
        awaitAnswer();
        assertThat(clock.since(cut)).isLessThan(Duration.ofSeconds(3));
    }

    private void awaitHolder(BalancerMachine holder, BalancerMachine other) {
        until(() -> holder.has(FLOATING) && !other.has(FLOATING));
        awaitAnswer();
    }

    private static void awaitAnswer() {
        await().atMost(BOUND)
                .ignoreExceptions()
                .until(() -> postAnew(Duration.ofMillis(200)).startsWith(OK));
    }

    private static FloatingAddressItem.Builder floating() {
        return FloatingAddressItem.newBuilder().setAddress(FLOATING);
    }

    private BalancerItem.Builder balancer(FloatingAddressItem.Builder floating) {
        return BalancerItem.newBuilder()
                .setId("b")
                .setPort(80)
                .setHttp(true)
                .setRequestTimeoutSeconds(10)
                .setFloating(floating)
                .addMembers(MemberItem.newBuilder()
                        .setInstance("one")
                        .setHost(SUBNET + 1)
                        .setPort(member.getAddress().getPort()));
    }

    private static void until(Callable<Boolean> condition) {
        await().atMost(BOUND).until(condition);
    }

    private static Socket connect(Duration within) throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(FLOATING, 80), (int) within.toMillis());
        socket.setSoTimeout((int) BOUND.toMillis());
        return socket;
    }

    private static String postAnew(Duration connectWithin) throws IOException {
        try (Socket socket = connect(connectWithin)) {
            return post(socket);
        }
    }

    private static String post(Socket socket) throws IOException {
        socket.getOutputStream().write("POST / HTTP/1.1\r\nHost: shop\r\nContent-Length: 0\r\n\r\n".getBytes(US_ASCII));
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                throw new IOException("closed after: " + head);
            }
            head.append((char) next);
        }
        return head.toString();
    }
}
