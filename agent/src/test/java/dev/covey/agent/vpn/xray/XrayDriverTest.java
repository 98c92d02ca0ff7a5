package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.TrafficReading.Bytes;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.ProtocolStack.Protocol;
import dev.covey.model.vpn.ProtocolStack.Security;
import dev.covey.model.vpn.ProtocolStack.Transport;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.XrayOutbound;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.UserItem;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users see: against the real core, with real clients. */
@Tag("integration")
final class XrayDriverTest extends XrayFixture {

    @Test
    void aUserIsAdmittedCountedExactlyAndDisconnectedOnRemoval() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of());
        for (VpnClient each : clients(inbound, ONE)) {
            try (VpnClient client = each) {
                assertThat(client.works(lab.echo().port())).isFalse();
                Bytes before = counted(1);
                driver.addUsers("a", Map.of(1L, ONE));
                try (Socket socket = client.connect(lab.echo().port())) {
                    echo(socket, 3_000_000);
                    Bytes after = counted(1);
                    assertThat(after.up() - before.up()).isEqualTo(3_000_000);
                    assertThat(after.down() - before.down()).isEqualTo(3_000_000);

                    driver.removeUsers("a", List.of(1L));
                    assertCut(socket);
                }
                assertThat(client.works(lab.echo().port())).isFalse();
            }
        }
        assertThat(driver.warnings()).isEmpty();
    }

    @Test
    void ofTwoUsersBehindOneAddressOnlyTheRemovedOneIsDisconnected() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE, 2L, TWO));
        try (VpnClient one = client(inbound, ONE);
                VpnClient two = client(inbound, TWO);
                Socket cut = one.connect(lab.echo().port());
                Socket spared = two.connect(lab.echo().port())) {
            echo(cut, 1_000);
            echo(spared, 1_000);
            driver.removeUsers("a", List.of(1L));
            assertCut(cut);
            echo(spared, 100_000);
            assertThat(two.works(lab.echo().port())).isTrue();
        }
    }

    @Test
    void aUserWhoseRemovalWasNeverAcknowledgedIsDisconnected() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE, 2L, TWO));
        try (VpnClient one = client(inbound, ONE);
                VpnClient two = client(inbound, TWO);
                Socket cut = one.connect(lab.echo().port());
                Socket spared = two.connect(lab.echo().port())) {
            echo(cut, 1_000);
            echo(spared, 1_000);
            await().atMost(LONG)
                    .until(() -> driver.read()
                            .map(reading -> reading.inbounds().get("a"))
                            .filter(load -> load.users().size() == 2)
                            .isPresent());
            CoreHome home = CoreHome.in(directory.resolve("core"));
            var other = new CoreSupervisor(
                    new CoreProcess(xray, home, IdGenerator.secure()),
                    home,
                    new CoreAlerts(home, tasks, () -> {}),
                    tasks,
                    Clock.system());
            other.ensureRunning().api().removeUsers(CoreTag.of(inbound).toString(), List.of(1L));
            other.stop(VpnDriver.StopMode.GOES_ON);
            home.sockets().close();
            echo(cut, 1_000);

            driver.served();
            assertCut(cut);
            echo(spared, 1_000);
        }
    }

    @Test
    void tlsInsideTheTunnelIsCountedWhileItFlows() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        try (VpnClient client = client(inbound, ONE);
                SSLSocket inner = TlsSite.over(client.connect(lab.site().port()), "www.example.com")) {
            echo(inner, 500_000);
            echo(inner, 500_000);
            await().atMost(LONG).until(() -> counted(1).down() > 1_000_000);
            assertThat(counted(1).up()).isGreaterThan(1_000_000);
            driver.removeUsers("a", List.of(1L));
            assertCut(inner);
        }
    }

    /** The kernel forwards this traffic, past Xray's own counters. */
    @Test
    void aSplicedDownloadIsCountedToTheByteWhileItsConnectionIsOpen() throws Exception {
        driver.ensureRunning();
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.open(inbound, Map.of(1L, ONE));
        // To Vision, the echo of these records is a TLS 1.3 server's hello and its first data.
        byte[] hello =
                HexFormat.of().parseHex("160303005502" + "00".repeat(38) + "1301" + "00".repeat(38) + "002b00020304");
        byte[] data = HexFormat.of().parseHex("170303000100");
        int bulk = 8_000_000;

        try (VpnClient client = client(inbound, ONE);
                Socket socket = client.connect(lab.echo().port())) {
            for (byte[] record : List.of(hello, data, data)) {
                socket.getOutputStream().write(record);
                assertThat(socket.getInputStream().readNBytes(record.length)).isEqualTo(record);
            }
            echo(socket, bulk);

            long total = hello.length + 2L * data.length + bulk;
            await().atMost(LONG).untilAsserted(() -> assertThat(counted(1)).isEqualTo(new Bytes(total, total)));
            // The second line, "wchar: N", leaves out what was spliced. Uploads are never spliced.
            String written =
                    Files.readAllLines(Path.of("/proc/" + core().pid() + "/io")).get(1);
            assertThat(Long.parseLong(written.split(" ", -1)[1])).isLessThan(2L * bulk);
            driver.removeUsers("a", List.of(1L));
            assertCut(socket);
        }
    }

    @Test
    void aMultiplexedConnectionOpensNoStreamWithAReplacedCredential() throws Exception {
        ProtocolStack stack = new ProtocolStack(Protocol.VMESS, Transport.WS, Security.NONE, "/x", "");
        InboundConfig inbound = InboundConfig.of(InboundItem.newBuilder()
                .setId("a")
                .setProtocol("stack")
                .setStack(EndpointItems.item(stack))
                .setPort(RealCore.freePort())
                .setEgress(EgressItem.newBuilder().addAllowedNetworks("127.0.0.1"))
                .build());
        driver.ensureRunning();
        driver.open(inbound, Map.of(1L, ONE));
        var outbound = XrayOutbound.of(
                new InboundEndpoint(
                        "127.0.0.1", inbound.port(), stack, "localhost", "", "", "", "", ConnectionOptions.DEFAULT),
                stack.account(ONE));
        outbound.putObject("mux").put("enabled", true);

        try (VpnClient client = VpnClient.withOutbound(xray, directory, outbound)) {
            await().atMost(LONG).until(() -> client.works(lab.echo().port()));
            driver.addUsers("a", Map.of(1L, TWO));

            assertThat(client.works(lab.echo().port())).isFalse();
        }
    }

    @Test
    void replacingAnInboundKeepsConnectionsAndDoesNotRestartTheCore() throws Exception {
        String core = driver.ensureRunning();
        int port = RealCore.freePort();
        InboundConfig before = inbound("a", port);
        driver.open(before, Map.of(1L, ONE));
        InboundConfig after = new InboundConfig(
                "a",
                before.protocol(),
                port,
                before.masquerade(),
                true,
                before.privateKey(),
                List.of("beef"),
                allowing("127.0.0.1"));
        try (VpnClient old = client(before, ONE);
                Socket living = old.connect(lab.echo().port())) {
            echo(living, 1_000);
            driver.open(after, Map.of(1L, ONE));
            echo(living, 1_000);
            assertThat(old.works(lab.echo().port())).isFalse();
            try (VpnClient fresh = client(after, ONE)) {
                assertThat(fresh.works(lab.echo().port())).isTrue();
            }
            driver.removeUsers("a", List.of(1L));
            assertCut(living);
        }
        assertThat(driver.ensureRunning()).isEqualTo(core);
        assertThat(driver.served()).isEqualTo(Map.of("a", new VpnDriver.Served(after.fingerprint(), Map.of())));
    }

    @Test
    void closingAnInboundCutsItsConnectionsAndSparesOthers() throws Exception {
        driver.ensureRunning();
        InboundConfig a = inbound("a", RealCore.freePort());
        InboundConfig b = inbound("b", RealCore.freePort());
        driver.open(a, Map.of(1L, ONE));
        driver.open(b, Map.of(1L, ONE));
        try (VpnClient throughA = client(a, ONE);
                VpnClient throughB = client(b, ONE);
                Socket cut = throughA.connect(lab.echo().port());
                Socket spared = throughB.connect(lab.echo().port())) {
            echo(cut, 1_000);
            echo(spared, 1_000);
            driver.close("a");
            assertCut(cut);
            echo(spared, 1_000);
            driver.removeUsers("b", List.of());
            assertThat(driver.served()).containsOnlyKeys("b");
        }
    }

    @Test
    void torrentsAreBlockedOnlyOnInboundsThatBlockThem() throws Exception {
        driver.ensureRunning();
        InboundConfig open = inbound("a", RealCore.freePort());
        InboundConfig blocking = withPolicy(
                "b", RealCore.freePort(), policy(true, EgressItem.newBuilder().addAllowedNetworks("127.0.0.1")));
        driver.open(open, Map.of(1L, ONE));
        driver.open(blocking, Map.of(1L, ONE));
        byte[] handshake = new byte[68];
        byte[] words = "BitTorrent protocol".getBytes(StandardCharsets.US_ASCII);
        handshake[0] = (byte) words.length;
        System.arraycopy(words, 0, handshake, 1, words.length);
        try (VpnClient free = client(open, ONE);
                VpnClient blocked = client(blocking, ONE);
                Socket passes = free.connect(lab.echo().port())) {
            passes.getOutputStream().write(handshake);
            assertThat(passes.getInputStream().readNBytes(68)).isEqualTo(handshake);
            // The core inspects only what arrives right after the connection, and a busy
            // machine may send later.
            await().atMost(Duration.ofMinutes(1)).until(() -> {
                try (Socket stopped = blocked.connect(lab.echo().port())) {
                    stopped.setSoTimeout(2_000);
                    stopped.getOutputStream().write(handshake);
                    return read(stopped) < 0;
                }
            });
            assertThat(blocked.works(lab.echo().port())).isTrue();
        }
    }

    @Test
    void aMasqueradeSiteMayBeAnIpAddress() throws Exception {
        driver.ensureRunning();
        InboundConfig named = inbound("a", RealCore.freePort());
        InboundConfig inbound = new InboundConfig(
                "a",
                named.protocol(),
                named.port(),
                new HostPort("127.0.0.1", lab.site().port()),
                false,
                named.privateKey(),
                named.shortIds(),
                allowing("127.0.0.1"));
        driver.open(inbound, Map.of(1L, ONE));
        for (VpnClient each : clients(inbound, ONE)) {
            try (VpnClient client = each) {
                assertThat(client.works(lab.echo().port())).isTrue();
            }
        }
    }

    @Test
    void anAddressOverTheLimitIsCutAndTheOthersGoOn() throws Exception {
        InboundConfig inbound = inbound("a", RealCore.freePort());
        AddressLimiter limiter = driver.addressLimiter().orElseThrow();
        limiter.assign(
                "user/1",
                Optional.of(Item.newBuilder()
                        .setUser(UserItem.newBuilder().setNumber(1).setAddressLimit(1))
                        .build()));
        driver.ensureRunning();
        driver.open(inbound, Map.of(1L, ONE, 2L, TWO));
        try (VpnClient first =
                        VpnClient.xray(xray, directory, profile(inbound, ONE).from("127.0.0.2"));
                VpnClient second =
                        VpnClient.xray(xray, directory, profile(inbound, ONE).from("127.0.0.3"));
                VpnClient neighbour =
                        VpnClient.xray(xray, directory, profile(inbound, TWO).from("127.0.0.3"));
                Socket kept = first.connect(lab.echo().port());
                Socket other = neighbour.connect(lab.echo().port())) {
            echo(kept, 10);
            await().atMost(LONG).until(() -> !limiter.report().isEmpty());
            try (Socket late = second.connect(lab.echo().port())) {
                assertCut(late);
            }
            echo(other, 10);

            CoreHome home = CoreHome.in(directory.resolve("core"));
            await("open connections become inactive")
                    .atMost(LONG)
                    .until(() -> new CoreConnections(home)
                            .clients().values().stream().allMatch(idle -> idle.toMillis() > 200));
            home.sockets().close();
            echo(kept, 10);

            limiter.refuse(limiter.report());
            driver.read();
            assertCut(kept);
            echo(other, 10);
        }
    }
}
