package dev.covey.agent.vpn.xray;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.covey.agent.elastic.balancer.haproxy.HaproxyDriver;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.BalancerItem;
import dev.covey.wire.v1.MemberItem;
import dev.covey.wire.v1.SiteRoute;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An inbound of the real core that shares its port with a site on the same machine. */
@Tag("integration")
final class LocalMasqueradeTest extends XrayFixture {

    private static final String NAME = "shop.example.org";

    @Test
    void usersAndVisitorsOfAllSitesShareOnePortAndSitesSeeTheTrueAddress() throws Exception {
        HaproxyDriver haproxy = new HaproxyDriver(directory.resolve("lb"), System.getenv(), Clock.system());
        assumeTrue(haproxy.isAvailable(), "haproxy is not installed");
        int port = RealCore.freePort();
        HttpServer web = showingForwardedFor();
        BalancerItem.Builder site = BalancerItem.newBuilder()
                .setId("shop")
                .setHttp(true)
                .setRequestTimeoutSeconds(10)
                .setMaxConnectionsPerClient(500)
                .addMembers(MemberItem.newBuilder()
                        .setInstance("m")
                        .setHost("127.0.0.1")
                        .setPort(web.getAddress().getPort()));
        site.getSiteBuilder()
                .setTlsPort(port)
                .addRoutes(SiteRoute.newBuilder().setHost(NAME))
                .addRoutes(SiteRoute.newBuilder().setHost("blog.example.org"));
        try {
            haproxy.share(List.of(site.build()));
            assertThat(visit(port, NAME)).endsWith("127.0.0.9");

            int relay = RealCore.freePort();
            site.getSiteBuilder().setRelayPort(relay);
            haproxy.share(List.of(site.build()));
            InboundConfig inbound = open(port, relay, true);
            try (VpnClient user = client(inbound, ONE)) {
                assertThat(user.works(lab.echo().port())).isTrue();
            }
            assertThat(visit(port, NAME)).startsWith("HTTP/1.1 200").endsWith("127.0.0.9");
            assertThat(visit(port, "blog.example.org")).endsWith("127.0.0.9");
            assertThat(visit(port, "other.example.org")).startsWith("HTTP/1.1 404");
        } finally {
            haproxy.keepOnly(Set.of());
            web.stop(0);
        }
    }

    @Test
    void anyLocalServerCanBeTheSiteAndItsVisitorsAreNotThrottled() throws Exception {
        InboundConfig inbound = open(RealCore.freePort(), lab.site().port(), false);
        try (VpnClient user = client(inbound, ONE);
                SSLSocket visitor = TlsSite.over(dial(inbound.port()), NAME)) {
            assertThat(user.works(lab.echo().port())).isTrue();
            // Through a relay to a remote site this would take more than four minutes.
            await().atMost(LONG).untilAsserted(() -> echo(visitor, 8 << 20));
        }
    }

    private InboundConfig open(int port, int localPort, boolean proxyProtocol) throws Exception {
        InboundConfig inbound = new InboundConfig(
                "a",
                "vlessReality",
                port,
                new HostPort(NAME, 443),
                false,
                keys.privateKey(),
                List.of("ab12"),
                allowing("127.0.0.1"),
                LocalSite.at(localPort, proxyProtocol));
        driver.ensureRunning();
        await().atMost(LONG).ignoreExceptions().untilAsserted(() -> driver.open(inbound, Map.of(1L, ONE)));
        return inbound;
    }

    private static HttpServer showingForwardedFor() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = String.valueOf(exchange.getRequestHeaders().getFirst("X-Forwarded-For"))
                    .getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }

    private static Socket dial(int port) throws IOException {
        Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port, InetAddress.ofLiteral("127.0.0.9"), 0);
        socket.setSoTimeout((int) LONG.toMillis());
        return socket;
    }

    private static String visit(int port, String name) throws Exception {
        try (SSLSocket tls = TlsSite.over(dial(port), name)) {
            String request = "GET / HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n".formatted(name);
            tls.getOutputStream().write(request.getBytes(UTF_8));
            return new String(tls.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
