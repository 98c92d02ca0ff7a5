package dev.covey.agent.vpn.xray;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What strangers get from an inbound. The site accepts any server name, as a CDN does. */
@Tag("integration")
final class MasqueradeRelayTest extends XrayFixture {
    @Test
    void anUnauthenticatedClientReachesOnlyTheMasqueradeSiteAndIsThrottled() throws Exception {
        int port = open().port();
        assertThat(passes(dial(port), "other.example.com")).isFalse();

        // A hello that a busy machine sends late does not pass, so this tries again.
        await().atMost(LONG).ignoreExceptions().untilAsserted(() -> {
            try (SSLSocket stranger = TlsSite.over(dial(port), "localhost")) {
                assertThat(stranger.getSession().getPeerPrincipal().getName()).isEqualTo("CN=www.example.com");
                echo(stranger, 200_000);
                long begun = System.nanoTime();
                echo(stranger, 100_000);
                assertThat(100_000 * 1e9 / (System.nanoTime() - begun))
                        .as("bytes per second")
                        .isLessThan(100_000);
            }
        });
    }

    @Test
    void aDelayedClientHelloPassesOnlyForAUser() throws Exception {
        InboundConfig inbound = open();
        assumeTrue(driver.warnings().isEmpty(), "needs the kernel filter");
        try (ServerSocket slowLink = new ServerSocket(0);
                VpnClient user = client(inbound("a", slowLink.getLocalPort()), ONE)) {
            tasks.execute(() -> forwardLate(slowLink, inbound.port()));
            assertThat(user.works(lab.echo().port())).isTrue();
            assertThat(passes(dial(slowLink.getLocalPort()), "other.example.com"))
                    .isFalse();
        }
    }

    @Test
    void uncheckedBytesDoNotReachASiteWhoseNameLeadsToAnInternalAddress() throws Exception {
        InboundConfig inbound = withPolicy("a", RealCore.freePort(), allowing());
        driver.ensureRunning();
        driver.open(inbound, Map.of(1L, ONE));
        assumeTrue(driver.warnings().isEmpty(), "needs the kernel filter");
        try (Socket stranger = dial(inbound.port())) {
            stranger.getOutputStream().write(Json.utf8("GET / HTTP/1.0\r\n\r\n"));
            assertThat(firstByte(stranger))
                    .as("the site would answer with an alert")
                    .isEqualTo(-1);
        }
    }

    @Test
    void aBrokenClientHelloDoesNotCrashTheCore() throws Exception {
        int port = open().port();
        String core = driver.ensureRunning();
        for (String start :
                List.of("", "16", "1603010000", "160301ffff01", "160301000401000000", "160301000401ffffff")) {
            try (Socket stranger = dial(port)) {
                stranger.getOutputStream().write(HexFormat.of().parseHex(start));
                stranger.shutdownOutput();
                firstByte(stranger);
            }
        }
        assertThat(passes(dial(port), "localhost")).isTrue();
        assertThat(driver.ensureRunning()).isEqualTo(core);
    }

    @Test
    void aSitesNameCannotLeadToOneOfCoveysOwnPorts() throws Exception {
        ownPorts = Set.of(lab.site().port());
        driver = driver();
        int port = open().port();
        assumeTrue(driver.warnings().isEmpty(), "needs the kernel filter");

        assertThat(passes(dial(port), "localhost")).isFalse();
    }

    private static int firstByte(Socket socket) throws IOException {
        try {
            return socket.getInputStream().read();
        } catch (SocketException e) {
            return -1;
        }
    }

    private void forwardLate(ServerSocket link, int port) {
        try {
            while (!link.isClosed()) {
                Socket from = link.accept();
                Socket to = dial(port);
                var _ = tasks.after(Duration.ofSeconds(1), () -> copy(from, to));
                tasks.execute(() -> copy(to, from));
            }
        } catch (IOException e) {
            // The test has closed the link.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has closed the connection.
        }
    }

    private InboundConfig open() throws Exception {
        InboundConfig inbound = inbound("a", RealCore.freePort());
        driver.ensureRunning();
        driver.open(inbound, Map.of(1L, ONE));
        return inbound;
    }

    private static Socket dial(int port) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static boolean passes(Socket socket, String name) throws GeneralSecurityException {
        try (socket;
                SSLSocket tls = TlsSite.over(socket, name)) {
            return goesOn(tls);
        } catch (IOException e) {
            return false;
        }
    }
}
