package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.SearchConnections;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a hoster would complain about, through the real core and kernel. */
@Tag("integration")
final class AbuseTest extends XrayFixture {

    static final byte[] DHT_PING = Json.utf8("d1:ad2:id20:abcdefghij0123456789e1:q4:ping1:t2:aa1:y1:qe");

    private static final Map<String, byte[]> TORRENT = Map.of(
            "DHT ping", DHT_PING,
            "DHT answer", Json.utf8("d1:rd2:id20:mnopqrstuvwxyz123456e1:t2:aa1:y1:re"),
            "tracker", hex("0000041727101980 00000000 1a2b3c4d"),
            "uTP SYN", hex("4100 3039 9a3b1c2d 00000000 00100000 0001 0000"),
            "uTP SYN with extension bits", hex("4102 3039 9a3b1c2d 00000000 00380000 0001 0000 0008 0000000000000000"),
            "uTP acknowledgement", hex("2100 3039 9a3b1c2d 00001234 00100000 0007 0001"));

    /** Each is as close to a signature as its protocol allows. */
    private static final Map<String, byte[]> HARMLESS = Map.of(
            "DNS of uTP's size", hex("4100 0100 0001 0000 0000 0000 02646500 0002 0001"),
            "DNS with the id d1", hex("6431 0100 0001 0000 0000 0000 02646500 0002 0001"),
            "smallest QUIC packet", hex("4100" + "5a".repeat(19)),
            "QUIC Initial", hex("c3 00000001 08" + "5a".repeat(1194)),
            "STUN", hex("0001 0000 2112a442" + "5a".repeat(12)),
            "TURN channel data", hex("4100 0010" + "5a".repeat(16)),
            "RTP", hex("8060" + "5a".repeat(18)),
            "WireGuard", hex("01000000" + "5a".repeat(144)));

    private final InetAddress victim = ownLoopbackAddress();
    private final String host = victim.getHostAddress();
    private final EgressItem.Builder egress =
            EgressItem.newBuilder().addAllowedNetworks(host).addAllowedNetworks("127.0.0.1");
    private int port;

    /** Returns an address whose well-known ports no other test process has. */
    static InetAddress ownLoopbackAddress() {
        long pid = ProcessHandle.current().pid();
        return InetAddress.ofLiteral("127.%d.%d.%d".formatted(128 + (pid >> 16), (pid >> 8) & 255, pid & 255));
    }

    @Test
    void eachSettingTakesEffectWhileAnOlderConnectionGoesOn() throws Exception {
        port = RealCore.freePort();
        String core = driver.ensureRunning();
        InboundConfig inbound = apply(false);
        assumeTrue(driver.warnings().isEmpty(), "needs root and nftables");
        try (VpnClient client = client(inbound, ONE);
                Socket old = client.connect(lab.echo().port())) {
            echo(old, 100);
            port25IsClosedUnlessAllowed(client);
            blockedPortsAreClosedForTcpAndUdp(client);
            blockedDomainsAreClosedByNameAndByHostHeader(client);
            torrentsAreBlockedAndLookalikesPass(client);
            theLogNamesWhoReachedAnAddress(client);
            aSilentConnectionIsClosed(client);
            echo(old, 100);
        }
        assertThat(driver.ensureRunning()).isEqualTo(core);
        assertThat(driver.warnings()).isEmpty();
    }

    private void port25IsClosedUnlessAllowed(VpnClient client) throws Exception {
        try (EchoServer mail = new EchoServer(victim, 25)) {
            assertThat(answers(client, host, mail.port(), "HELO")).isFalse();
            egress.setAllowSmtp(true);
            apply(false);
            assertThat(answers(client, host, mail.port(), "HELO")).isTrue();
        }
    }

    private void blockedPortsAreClosedForTcpAndUdp(VpnClient client) throws Exception {
        egress.addBlockedPorts("135-139").addBlockedPorts("137");
        apply(false);
        try (EchoServer closed = new EchoServer(victim, 139);
                EchoServer open = new EchoServer(victim, 140);
                DatagramChannel closedUdp = DatagramChannel.open().bind(new InetSocketAddress(victim, 137));
                UdpSession udp = new UdpSession(client, new InetSocketAddress(victim, 140))) {
            assertThat(answers(client, host, closed.port(), "x")).isFalse();
            assertThat(answers(client, host, open.port(), "x")).isTrue();
            assertThat(udp.passes(DHT_PING)).as("torrents are still allowed").isTrue();
            udp.send(137, DHT_PING);
            assertThat(udp.passes(DHT_PING)).isTrue();
            closedUdp.configureBlocking(false);
            assertThat(closedUdp.receive(ByteBuffer.allocate(1))).isNull();
        }
    }

    private void blockedDomainsAreClosedByNameAndByHostHeader(VpnClient client) throws Exception {
        assertThat(answers(client, "localhost", lab.echo().port(), "x")).isTrue();
        egress.addBlockedDomains("localhost").addBlockedDomains("Example.org");
        apply(false);
        assertThat(answers(client, "LocalHost", lab.echo().port(), "x")).isFalse();
        // The core inspects only what arrives within 200 ms, which a busy machine can miss.
        await().atMost(LONG).until(() -> !gets(client, "www.example.org", "/"));
        await().atMost(LONG).until(() -> !gets(client, "example.org.", "/"));
        assertThat(gets(client, "notexample.org", "/announce?info_hash=x")).isTrue();
    }

    private void torrentsAreBlockedAndLookalikesPass(VpnClient client) throws Exception {
        apply(true);
        await().atMost(LONG).until(() -> !gets(client, "example.net", "/announce?port=1&info_hash=x"));
        assertThat(gets(client, "example.net", "/announce")).isTrue();
        try (UdpSession udp = new UdpSession(client, new InetSocketAddress(victim, 0))) {
            assertThat(udp.passes(DHT_PING)).as("as a session's first packet").isFalse();
            for (Map.Entry<String, byte[]> packet : HARMLESS.entrySet()) {
                assertThat(udp.passes(packet.getValue())).as(packet.getKey()).isTrue();
            }
            for (Map.Entry<String, byte[]> packet : TORRENT.entrySet()) {
                assertThat(udp.passes(packet.getValue())).as(packet.getKey()).isFalse();
            }
        }
    }

    private void theLogNamesWhoReachedAnAddress(VpnClient client) throws Exception {
        assertThat(directory.resolve("core/connections")).doesNotExist();
        egress.setConnectionLogSeconds(3600);
        apply(true);
        assertThat(answers(client, host, 139, "x")).isFalse();
        assertThat(gets(client, "decoy.example", "/")).isTrue();
        long now = Clock.system().instant().getEpochSecond();
        SearchConnections search = SearchConnections.newBuilder()
                .setInbound("a")
                .addHosts("127.0.0.1")
                .addHosts(host)
                .setNow(now)
                .setTo(now + 600)
                .build();
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(driver.searchLog(search).getMatchesList())
                        .map(match -> match.getUser() + " " + match.getDestination())
                        .containsExactly("7 tcp:127.0.0.1:" + lab.echo().port()));
    }

    private void aSilentConnectionIsClosed(VpnClient client) throws Exception {
        egress.setIdleTimeoutSeconds(10);
        apply(true);
        try (Socket silent = client.connect(lab.echo().port())) {
            echo(silent, 100);
            assertThat(silent.getInputStream().read()).isNegative();
        }
    }

    private InboundConfig apply(boolean blockTorrents) throws DriverException {
        InboundConfig inbound = withPolicy("a", port, policy(blockTorrents, egress));
        driver.route(List.of(inbound));
        if (driver.served().values().stream()
                .noneMatch(open -> open.fingerprint().equals(inbound.fingerprint()))) {
            driver.open(inbound, Map.of(7L, ONE));
        }
        return inbound;
    }

    private boolean gets(VpnClient client, String site, String path) throws IOException {
        return answers(
                client, "127.0.0.1", lab.echo().port(), "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n".formatted(path, site));
    }

    static boolean answers(VpnClient client, String host, int port, String request) throws IOException {
        try (Socket socket = client.connect(host, port)) {
            socket.getOutputStream().write(Json.utf8(request));
            return read(socket) >= 0;
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }
}
