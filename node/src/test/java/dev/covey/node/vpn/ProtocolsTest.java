package dev.covey.node.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.probe.InboundProber;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.ProbeOutcome;
import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The masters' profiles in real apps, against the agent's real core. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("integration")
final class ProtocolsTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final int BYTES = 50_000;

    private final AtomicLong nextUser = new AtomicLong(100);
    private Path directory;
    private ProtocolFixture lab;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        directory = temporary;
        lab = new ProtocolFixture(directory);
        lab.serve(lab.specs.keySet());
        Assumptions.assumeTrue(lab.driver.warnings().isEmpty(), "skipped: " + lab.driver.warnings());
    }

    @AfterAll
    void stop() throws IOException {
        if (lab != null) {
            lab.close();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"XRAY", "SING_BOX", "MIHOMO"})
    void everyProtocolIsCountedExactlyFilteredAndCutForOneUserAlone(SubscriptionFormat format) throws Exception {
        String core = lab.driver.ensureRunning();
        Map<String, Long> users = new TreeMap<>();
        List<ProfileEntry> entries = new ArrayList<>();
        for (String stack : lab.specs.keySet()) {
            long user = nextUser.getAndAdd(2);
            users.put(stack, user);
            entries.addAll(List.of(lab.admit(stack, user), lab.admit(stack, user + 1)));
        }
        users.keySet().removeIf(stack -> format == SubscriptionFormat.SING_BOX && stack.startsWith("xhttp"));
        users.keySet().removeIf(stack -> format == SubscriptionFormat.MIHOMO && stack.equals("grpc-tls"));
        try (VpnApp app = new VpnApp(format, entries, directory, text -> text)) {
            assertThat(app.ports).hasSize(2 * users.size());
            Assertions.assertAll(
                    users.entrySet().stream().map(each -> () -> check(app, each.getKey(), each.getValue())));
        }
        assertThat(lab.driver.ensureRunning()).isEqualTo(core);
    }

    private void check(VpnApp app, String stack, long user) throws Exception {
        String server = stack + "/" + user;
        try (Socket own = open(app, server);
                Socket other = open(app, stack + "/" + (user + 1));
                Socket forbidden = app.connect(stack + "/" + (user + 1), "127.0.0.2", lab.echo.getLocalPort());
                VpnApp.UdpTunnel udp = app.associate(server);
                VpnApp.UdpTunnel otherUdp = app.associate(stack + "/" + (user + 1))) {
            assertThat(echoes(own, BYTES - 1)).as(server).isTrue();
            await(server)
                    .atMost(LONG)
                    .untilAsserted(
                            () -> assertThat(lab.counted(user)).isEqualTo(new TrafficReading.Bytes(BYTES, BYTES)));
            SocketAddress peer = exchange(udp, server);
            SocketAddress otherPeer = exchange(otherUdp, server);
            forbidden.setSoTimeout(200);
            assertThat(echoes(forbidden, 1)).as("%s is filtered", server).isFalse();
            TrafficReading.Bytes counted = lab.counted(user);
            assertThat(counted).as(server).isEqualTo(new TrafficReading.Bytes(BYTES + 100, BYTES + 100));

            long start = System.nanoTime();
            lab.driver.removeUsers(stack, List.of(user));
            awaitClosed(own);
            System.out.printf(
                    "%s %s: served %d each way, counted %s, cut in %d ms%n",
                    app.format, stack, BYTES + 100, counted, (System.nanoTime() - start) / 1_000_000);

            lab.udpEcho.send(new DatagramPacket(new byte[1], 1, peer));
            assertThat(udp.receives(100)).as("%s gets no more UDP", server).isFalse();
            assertThat(echoes(other, 1)).as("the neighbor of %s", server).isTrue();
            assertThat(exchange(otherUdp, server)).isEqualTo(otherPeer);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"XRAY", "SING_BOX", "MIHOMO"})
    void anAppFallsBackWhenTheFirstProtocolIsBlocked(SubscriptionFormat format) throws Exception {
        long user = nextUser.getAndIncrement();
        var spare = (ProfileEntry.Server) lab.admit("grpc-reality", user);
        var closed = new InboundEndpoint(
                ProtocolFixture.HOST, 1, "a.test", spare.target().publicKey(), "ab");
        List<ProfileEntry> group = List.of(
                new ProfileEntry.Server("usual", closed, spare.account(), "eu"),
                new ProfileEntry.Server("spare", spare.target(), spare.account(), "eu"));
        HttpServer web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        web.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        web.start();
        // Here the internet is on the loopback address, which profiles keep out of the VPN.
        UnaryOperator<String> local = text -> text.replace(
                        "http://www.gstatic.com",
                        "http://127.0.0.1:" + web.getAddress().getPort())
                .replace("127.0.0.0/8", "127.9.0.0/16");
        try (VpnApp app = new VpnApp(format, group, directory, local)) {
            await().atMost(LONG).ignoreExceptions().until(() -> {
                try (Socket socket = connect(app, "")) {
                    return echoes(socket, BYTES) && lab.counted(user).up() >= BYTES;
                }
            });
        } finally {
            web.stop(0);
        }
    }

    @Test
    void aClientCannotHideItsAddressBehindAHeader() throws Exception {
        List<ProfileEntry> entries = List.of(lab.admit("vmess-ws", 1), lab.admit("xhttp-tls", 1));
        String forged = "\"headers\":{\"X-Forwarded-For\":\"192.0.2.1\"},\"path\":";
        try (VpnApp app =
                new VpnApp(SubscriptionFormat.XRAY, entries, directory, text -> text.replace("\"path\":", forged))) {
            for (String stack : List.of("vmess-ws", "xhttp-tls")) {
                try (Socket socket = open(app, stack + "/1")) {
                    assertThat(echoes(socket, 1)).isTrue();
                    lab.driver.removeUsers(stack, List.of(1L));
                    awaitClosed(socket);
                }
            }
        }
    }

    @Test
    void grpcWithAForgedAddressGetsNowhere() throws Exception {
        lab.admit("grpc-tls", 5);
        assertThat(grpcRequest("x-other: 1")).contains("ping");
        assertThat(grpcRequest("x-real-ip: 192.0.2.1")).doesNotContain("ping");
    }

    /** Sends one gRPC message that holds a VLESS request to the echo server. */
    private String grpcRequest(String header) throws IOException {
        String message =
                "0000000020" + "0a1e" + "00" + ProtocolFixture.credential(5).replace("-", "")
                        + "0001%04x017f000001".formatted(lab.echo.getLocalPort()) + "70696e67";
        Path body = Files.write(directory.resolve("grpc"), HexFormat.of().parseHex(message));
        String command =
                "curl -skN -m 10 --noproxy * --http2 -H content-type:application/grpc --connect-to ::127.0.0.1:%d https://c.test/grpc-tls/Tun"
                        .formatted(Objects.requireNonNull(lab.specs.get("grpc-tls"))
                                .port());
        ProcessBuilder curl = new ProcessBuilder(command.split(" "));
        curl.command().addAll(List.of("-H", header, "--data-binary", "@" + body));
        return new String(curl.start().getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
    }

    @Test
    void aStalledShadowsocksHandshakeSurvivesTheRemovalOfAnEarlierUser() throws Exception {
        lab.admit("ss-128", 6);
        List<ProfileEntry> last = List.of(lab.admit("ss-128", 7));
        int port = Objects.requireNonNull(lab.specs.get("ss-128")).port();
        try (ServerSocket relay = new ServerSocket(0);
                VpnApp app = new VpnApp(
                        SubscriptionFormat.XRAY,
                        last,
                        directory,
                        text -> text.replace(":" + port, ":" + relay.getLocalPort()));
                Socket socket = connect(app, "ss-128/7");
                Socket core = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(1);
            InputStream client = relay.accept().getInputStream();
            long before = received("ss-128");
            // The salt, the identity header and the fixed header.
            core.getOutputStream().write(client.readNBytes(16 + 16 + 27));
            await().atMost(LONG).until(() -> received("ss-128") > before);
            lab.driver.removeUsers("ss-128", List.of(6L));
            Thread.ofVirtual().start(new FutureTask<>(() -> client.transferTo(core.getOutputStream())));
            await().atMost(LONG).until(() -> lab.counted(7).equals(new TrafficReading.Bytes(1, 1)));
        }
    }

    /** Stock Xray panics at such a name, both in the first packet of a session and in a later one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDatagramToAnInvalidNameDoesNotCrashTheCore(boolean later) throws Exception {
        String core = lab.driver.ensureRunning();
        byte[] packet = HexFormat.of().parseHex("00000003" + "04612e2e62" + "0007" + "00"); // one byte for a..b:7
        try (VpnApp app = new VpnApp(
                        SubscriptionFormat.SING_BOX, List.of(lab.admit("ss-128", 8)), directory, text -> text);
                VpnApp.UdpTunnel hostile = app.associate("ss-128/8");
                VpnApp.UdpTunnel other = app.associate("ss-128/8")) {
            if (later) {
                exchange(hostile, "the first packet");
            }
            long before = received("ss-128");
            hostile.socket().send(new DatagramPacket(packet, packet.length));
            await().atMost(LONG).until(() -> received("ss-128") > before);

            exchange(other, "an invalid name");
        }
        assertThat(lab.driver.ensureRunning()).isEqualTo(core);
    }

    private long received(String inbound) {
        return Objects.requireNonNull(lab.driver.read().orElseThrow().inbounds().get(inbound))
                .bytes();
    }

    @Test
    void aNewAgentFindsEveryAccountAndABadKeyNeverReachesTheCore() throws Exception {
        Map<Long, String> many = LongStream.range(1000, 1500)
                .boxed()
                .collect(Collectors.toMap(user -> user, ProtocolFixture::credential));
        lab.driver.addUsers("ss-256", many);
        lab.driver.addUsers("ss-256", Map.of(3L, " 2022-blake3-aes-256-gcm c2hvcnQ="));
        lab.driver.addUsers("ss-old", Map.of(4L, " aes-128-gcm two words"));
        lab.restartAgent();
        Map<String, VpnDriver.Served> served = lab.driver.served();
        assertThat(served)
                .hasSameSizeAs(lab.specs)
                .allSatisfy((_, each) -> assertThat(each.users())
                        .containsEntry(VpnDriver.PROBE_USER, ProtocolFixture.PROBE)
                        .doesNotContainKey(3L))
                .hasEntrySatisfying("ss-256", each -> assertThat(each.users()).containsAllEntriesOf(many))
                .hasEntrySatisfying(
                        "ss-old", each -> assertThat(each.users()).containsEntry(4L, " aes-128-gcm two words"));
    }

    @Test
    void connectionsStayWhileOtherInboundsLeaveAndJoinThePort() throws Exception {
        int port = Objects.requireNonNull(lab.specs.get("ws-tls")).port();
        List<String> fewer = lab.specs.entrySet().stream()
                .filter(each -> each.getValue().port() != port || each.getKey().equals("ws-tls"))
                .map(Map.Entry::getKey)
                .toList();
        try (VpnApp app =
                        new VpnApp(SubscriptionFormat.XRAY, List.of(lab.admit("ws-tls", 2)), directory, text -> text);
                Socket first = connect(app, "ws-tls/2")) {
            assertThat(echoes(first, 1)).isTrue();
            lab.serve(fewer);
            try (Socket second = connect(app, "ws-tls/2")) {
                assertThat(echoes(second, 1)).isTrue();
                lab.serve(lab.specs.keySet());
                assertThat(echoes(first, 1) && echoes(second, 1)).isTrue();
            }
        }
    }

    @Test
    void everyProtocolPassesQuickAndFullProbes() {
        try (var prober = prober()) {
            for (String credential : List.of("", ProtocolFixture.PROBE)) {
                ProbeRequest.Builder request = ProbeRequest.newBuilder();
                lab.specs.forEach((id, spec) -> request.addTargetsBuilder()
                        .setInbound(id)
                        .setOwn(true)
                        .setCredential(credential)
                        .setEndpoint(EndpointItems.item(InboundEndpoint.direct(ProtocolFixture.HOST, spec))));
                await().atMost(LONG).untilAsserted(() -> {
                    CompletableFuture<ProbeReport> answer = new CompletableFuture<>();
                    prober.start(request.build(), answer::complete);
                    assertThat(answer.get().getOutcomesMap())
                            .hasSameSizeAs(lab.specs)
                            .allSatisfy((id, outcome) -> assertThat(outcome)
                                    .as(id)
                                    .isEqualTo(
                                            credential.isEmpty() && id.equals("hysteria-masked")
                                                    ? ProbeOutcome.NOT_PROBED
                                                    : ProbeOutcome.PASSED));
                });
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vision", "xhttp-reality", "ws-tls", "upgrade-tls", "trojan-shared", "grpc-tls"})
    void oneLateClientHelloOnASharedPortDoesNotFailAProbe(String stack) {
        var direct = InboundEndpoint.direct(ProtocolFixture.HOST, Objects.requireNonNull(lab.specs.get(stack)));
        await().atMost(LONG).untilAsserted(() -> {
            try (var relay = new LateHelloRelay(direct.port());
                    var prober = prober()) {
                ProbeRequest.Builder request = ProbeRequest.newBuilder();
                request.addTargetsBuilder()
                        .setInbound(stack)
                        .setOwn(true)
                        .setCredential(ProtocolFixture.PROBE)
                        .setEndpoint(EndpointItems.item(direct).toBuilder().setPort(relay.port()));
                CompletableFuture<ProbeReport> answer = new CompletableFuture<>();
                prober.start(request.build(), answer::complete);
                assertThat(answer.get().getOutcomesMap()).containsEntry(stack, ProbeOutcome.PASSED);
            }
        });
    }

    private InboundProber prober() {
        return new InboundProber(
                lab.xray,
                directory.resolve("probe"),
                new StatusReporter(),
                lab.tasks,
                Clock.system(),
                IdGenerator.secure());
    }

    /**
     * Returns a connection that has echoed one byte. As a client, Xray fails with Trojan if the first write fills a
     * buffer, and with VMess and older Shadowsocks if it comes more than 100 ms late.
     */
    private Socket open(VpnApp app, String server) {
        return await(server)
                .pollDelay(Duration.ZERO)
                .atMost(LONG)
                .until(() -> connect(app, server), socket -> echoes(socket, 1));
    }

    private Socket connect(VpnApp app, String server) throws IOException {
        return app.connect(server, ProtocolFixture.HOST, lab.echo.getLocalPort());
    }

    /** Echoes a datagram, and returns the address from which the core sent it. */
    private SocketAddress exchange(VpnApp.UdpTunnel udp, String server) throws IOException {
        udp.send(lab.udpEcho.getLocalPort(), 100);
        assertThat(udp.receives(20_000)).as("UDP beside %s", server).isTrue();
        return lab.udpPeers.getLast();
    }

    /**
     * A stall is not enough. It writes, because Xray's client of Shadowsocks 2022 notices the end only then. It then
     * waits, because Xray's client passes the orderly end of a stream on only after two idle seconds.
     */
    private static void awaitClosed(Socket socket) throws IOException {
        socket.setSoTimeout(2_500);
        await().pollDelay(Duration.ZERO)
                .atMost(LONG)
                .ignoreException(SocketTimeoutException.class)
                .until(() -> {
                    try {
                        socket.getOutputStream().write(1);
                        return socket.getInputStream().read() < 0;
                    } catch (SocketException e) {
                        return true;
                    }
                });
    }

    private static boolean echoes(Socket socket, int bytes) {
        try {
            socket.getOutputStream().write(new byte[bytes]);
            return socket.getInputStream().readNBytes(bytes).length == bytes;
        } catch (IOException e) {
            return false;
        }
    }
}
