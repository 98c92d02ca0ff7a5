package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.ProtocolStack.Protocol;
import dev.covey.model.vpn.ProtocolStack.Security;
import dev.covey.model.vpn.ProtocolStack.Transport;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.XrayOutbound;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three real cores in a row. Only the exit may reach the servers, so whatever arrives has taken the whole chain. */
@Tag("integration")
final class ChainTest extends XrayFixture {

    private static final String LINK = "33333333-3333-4333-8333-333333333333";
    private static final String OPEN_AT_ENTRY = "127.0.0.2";
    private static final String SERVER_KEY = "A".repeat(22) + "==";
    private static final List<ProtocolStack> OTHER_STACKS = List.of(
            new ProtocolStack(Protocol.VLESS, Transport.XHTTP, Security.REALITY, "/x", ""),
            new ProtocolStack(Protocol.TROJAN, Transport.GRPC, Security.REALITY, "x", ""),
            new ProtocolStack(Protocol.VMESS, Transport.WS, Security.NONE, "/x", ""),
            new ProtocolStack(Protocol.SHADOWSOCKS, Transport.TCP, Security.NONE, "", "2022-blake3-aes-128-gcm"));

    private final InetAddress server = AbuseTest.ownLoopbackAddress();
    private final List<VpnDriver> hops = new ArrayList<>();

    @AfterEach
    void stopHops() {
        hops.forEach(hop -> hop.stop(VpnDriver.StopMode.ENDS));
    }

    @Test
    void aChainKeepsThePromisesOfOneInbound() throws Exception {
        InboundConfig exit = hop(
                "exit",
                EgressItem.newBuilder().addAllowedNetworks("127.0.0.1").addAllowedNetworks(server.getHostAddress()));
        assumeTrue(hops.getFirst().warnings().isEmpty(), "needs root and nftables");
        InboundConfig middle = hop("middle", towards(exit));
        InboundConfig entry = withPolicy(
                "a", RealCore.freePort(), policy(true, towards(middle).addAllowedNetworks(OPEN_AT_ENTRY)));
        driver.ensureRunning();
        driver.open(entry, Map.of(1L, ONE, 2L, TWO));
        try (VpnClient one = client(entry, ONE);
                VpnClient two = client(entry, TWO);
                Socket stays = two.connect(lab.echo().port())) {
            echo(stays, 1_000_000);
            await().atMost(LONG).until(() -> counted(2).equals(new Bytes(1_000_000, 1_000_000)));
            theExitFiltersTcpAndUdp(two);
            tlsIsCountedWhileItFlowsAndIsCut(one, "a", 1);
            for (ProtocolStack stack : OTHER_STACKS) {
                canBeTheEntry(stack, middle);
            }
            assertThat(hops)
                    .allSatisfy(
                            hop -> assertThat(hop.read().orElseThrow().users()).isEmpty());

            driver.stop(VpnDriver.StopMode.GOES_ON);
            driver = driver();
            driver.ensureRunning();
            driver.route(List.of(entry));
            echo(stays, 100);
            assertThat(two.works(lab.echo().port()))
                    .as("after a restart of the agent")
                    .isTrue();

            hops.getLast().close(middle.id());
            assertCut(stays);
            assertNothingLeavesAtTheEntry(two);
            driver.route(List.of(withPolicy("a", entry.port(), policy(true, towards(exit)))));
            assertThat(two.works(lab.echo().port()))
                    .as("without the broken hop")
                    .isTrue();
        }
    }

    private void canBeTheEntry(ProtocolStack stack, InboundConfig next) throws Exception {
        boolean reality = stack.security() == Security.REALITY;
        long user = 10L + OTHER_STACKS.indexOf(stack);
        InboundConfig entry = InboundConfig.of(InboundItem.newBuilder()
                .setId("way-" + user)
                .setProtocol("stack")
                .setStack(EndpointItems.item(stack))
                .setPort(RealCore.freePort())
                .setMasqueradeHost("localhost")
                .setMasqueradePort(lab.site().port())
                .setPrivateKey(reality ? keys.privateKey() : SERVER_KEY)
                .addShortIds("ab12")
                .setBlockTorrents(true)
                .setEgress(towards(next))
                .build());
        driver.open(entry, Map.of(user, ONE));
        InboundEndpoint to = new InboundEndpoint(
                "127.0.0.1",
                entry.port(),
                stack,
                "localhost",
                "",
                reality ? keys.publicKey() : SERVER_KEY,
                "ab12",
                "",
                ConnectionOptions.DEFAULT);
        try (VpnClient client = VpnClient.withOutbound(xray, directory, XrayOutbound.of(to, stack.account(ONE)));
                UdpSession udp = new UdpSession(client, new InetSocketAddress(server, 0))) {
            assertThat(udp.passes(new byte[100])).as(stack.title()).isTrue();
            tlsIsCountedWhileItFlowsAndIsCut(client, entry.id(), user);
        }
        driver.close(entry.id());
    }

    private void theExitFiltersTcpAndUdp(VpnClient client) throws IOException {
        assertNothingLeavesAtTheEntry(client);
        try (UdpSession udp = new UdpSession(client, new InetSocketAddress(server, 443))) {
            assertThat(udp.passes(new byte[1200])).as("QUIC's port").isTrue();
            assertThat(udp.passes(AbuseTest.DHT_PING)).isFalse();
        }
    }

    private static void assertNothingLeavesAtTheEntry(VpnClient client) throws IOException {
        try (EchoServer echo = new EchoServer(InetAddress.ofLiteral(OPEN_AT_ENTRY))) {
            assertThat(AbuseTest.answers(client, OPEN_AT_ENTRY, echo.port(), "x"))
                    .isFalse();
        }
    }

    /** TLS 1.3 is what the core would splice, and count only at its end. */
    private void tlsIsCountedWhileItFlowsAndIsCut(VpnClient client, String inbound, long user) throws Exception {
        try (Socket tls = TlsSite.over(client.connect(lab.site().port()), "www.example.com")) {
            for (int i = 0; i < 5; i++) {
                echo(tls, 100);
            }
            echo(tls, 500_000);
            await().atMost(LONG)
                    .untilAsserted(() -> assertThat(counted(user).down()).isBetween(500_000L, 520_000L));
            driver.removeUsers(inbound, List.of(user));
            assertCut(tls);
        }
    }

    private InboundConfig hop(String name, EgressItem.Builder egress) throws Exception {
        egress.getChainBuilder().setCredential(LINK);
        InboundConfig listener = withPolicy(name, RealCore.freePort(), policy(true, egress));
        hops.add(driver(name));
        hops.getLast().ensureRunning();
        hops.getLast().open(listener, Map.of(VpnDriver.HOP_USER, LINK));
        return listener;
    }

    private EgressItem.Builder towards(InboundConfig next) {
        EgressItem.Builder egress = EgressItem.newBuilder();
        egress.getChainBuilder()
                .getNextBuilder()
                .setHost("127.0.0.1")
                .setPort(next.port())
                .setServerName("localhost")
                .setPublicKey(keys.publicKey())
                .setShortId("ab12")
                .setCredential(LINK);
        return egress;
    }
}
