package dev.covey.node.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.agent.vpn.xray.XraySettings;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.server.EmbeddedHttpServer;
import dev.covey.master.platform.server.HttpLimits;
import dev.covey.master.platform.server.ListenerPolicy;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.LinkRelayItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real core forwards imported subscription URLs to the real HTTP server, which limits each client. */
@Tag("integration")
final class SharedPortLimitsTest {
    private static final String NAME = "panel.example.org";

    /** One inbound forwards through Reality's relay, and two through the listener that reads server names. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFloodFromOneAddressLeavesTheOthersAlone(int inbounds, @TempDir Path directory) throws Exception {
        var settings = new XraySettings(Path.of(VpnApp.program("COVEY_XRAY")), directory.resolve("core"));
        var listen = new EmbeddedHttpServer.Listen(
                "127.0.0.1",
                0,
                Optional.of(serverContext()),
                HttpLimits.PUBLIC,
                ListenerPolicy.terse(List::of).withRelay(true));
        int port = VpnApp.freePort();
        // The server's clock stands still, so that the result does not depend on the speed of the flood.
        try (var tasks = new TaskRunner("test");
                var server = EmbeddedHttpServer.start(listen, _ -> ApiResponse.bare(204), new FakeClock(), tasks)) {
            var driver = new XrayDriver(
                    settings,
                    HostState.unwatched(HostPrograms.system(), tasks, Clock.system()),
                    Clock.system(),
                    IdGenerator.secure(),
                    tasks);
            try {
                driver.ensureRunning();
                List<InboundConfig> placed = PortLayout.arrange(IntStream.range(0, inbounds)
                        .mapToObj(n -> inbound(n, port, server.port()))
                        .toList());
                driver.route(placed);
                for (InboundConfig inbound : placed) {
                    driver.open(inbound, Map.of());
                }
                assertThat(fetch("127.0.0.2", port, "[1-210]"))
                        .startsWith("204")
                        .endsWith("000");
                assertThat(fetch("127.0.0.3", port, "[1-35]")).isEqualTo("204".repeat(35));
            } finally {
                driver.stop(VpnDriver.StopMode.ENDS);
            }
        }
    }

    private static InboundConfig inbound(int number, int port, int serverPort) {
        return InboundConfig.of(InboundItem.newBuilder()
                .setId("i" + number)
                .setPort(port)
                .setMasqueradeHost("localhost")
                .setMasqueradePort(1)
                .addServerNames("site" + number + ".test")
                .addShortIds("ab")
                .setPrivateKey(
                        RealityKeys.generate(IdGenerator.secure()::secret).privateKey())
                .setImportedUrls(LinkRelayItem.newBuilder().addHosts(NAME).setPort(serverPort))
                .build());
    }

    /** Returns the status codes. Each request has a connection of its own, and the first failure ends them. */
    private static String fetch(String from, int port, String paths) throws IOException {
        String command =
                "curl -sk -m 20 --fail-early --noproxy * --http1.1 -H Connection:close -w %%{http_code} --interface %s --connect-to ::127.0.0.1:%d https://%s/%s"
                        .formatted(from, port, NAME, paths);
        return new String(
                new ProcessBuilder(command.split(" ")).start().getInputStream().readAllBytes(),
                StandardCharsets.US_ASCII);
    }

    private static SSLContext serverContext() throws GeneralSecurityException, IOException {
        P256Key key = P256Key.generate();
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("site", key.privateKey(), new char[0], new X509Certificate[] {
            PlaceholderCertificate.of(key, NAME, Instant.now(), Duration.ofDays(30))
        });
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
