package dev.covey.e2e.acceptance;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.vpn.probe.AccountCheck;
import dev.covey.e2e.lab.LocalTestNode;
import dev.covey.node.command.FirstLinkCheck;
import dev.covey.runtime.net.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The real program with etcd and the VPN core, as any user can run it: three masters on loopback. */
@Tag("journey")
final class LoopbackJourneyTest {

    private static final String API = "/v1/clusters/self/";
    private static final String SITE = "127.0.0.2";
    private static final int BYTES = 1 << 20;
    private static final int GREETING = 7;
    private static final int BOUND_MILLIS = 60_000;

    private final Path xray = Path.of(TestMachines.program("xray", "COVEY_XRAY"));
    private final int inboundPort = FreePorts.block();
    private final int socksPort = inboundPort + 1;
    private final int sitePort = inboundPort + 2;

    @TempDir
    Path folder;

    @Test
    void aUsersConnectionAndTheClusterOutliveTheActiveMaster() throws Exception {
        try (LocalTestNode one = node("one");
                LocalTestNode two = node("two");
                LocalTestNode three = node("three");
                ServerSocket site = new ServerSocket(sitePort, 1, InetAddress.ofLiteral(SITE))) {
            one.start("create journey --no-worker --node-name one");
            two.start("join --node-name two " + joinString(one));
            three.start("join --node-name three " + joinString(one));
            until(
                    "three masters vote",
                    () -> get(one, "masters").at("/quorum/reached").asInt() == 3);
            String link = createVpnUser(two);
            assertThat(linkCheck(VpnTestCluster.SOON).run(link)).startsWith("Passed");
            until("one is active", () -> {
                String _ = one.tried("master transfer one");
                return isActive(one);
            });

            try (AutoCloseable _ = startApp(URI.create(link));
                    Socket user = connect();
                    Socket server = accept(site)) {
                download(server, user);
                one.kill();
                download(server, user);
                until("another master is active", () -> isActive(two) || isActive(three));
                until(
                        "the traffic is counted",
                        () -> get(three, "users/anna").findValue("usedBytes").asLong() >= 2 * BYTES);

                three.run("user delete anna --yes");
                assertThat(server.getInputStream().readAllBytes())
                        .as("all until the core hangs up")
                        .containsExactly(GREETING);
            }
            assertThat(linkCheck(Duration.ofSeconds(1)).run(link)).startsWith("Failed");
        }
    }

    private LocalTestNode node(String name) throws IOException {
        return new LocalTestNode(Files.createDirectory(folder.resolve(name)));
    }

    private static String joinString(LocalTestNode master) {
        return master.run("join-info --role master,worker").lines().toList().getLast();
    }

    private static JsonNode get(LocalTestNode master, String path) {
        return master.client().get(API + path).json();
    }

    private static boolean isActive(LocalTestNode master) {
        return master.client().get("/readyz").json().path("role").asString().equals("active");
    }

    /** Returns the user's share link. */
    private String createVpnUser(LocalTestNode master) {
        until(
                "two is ready",
                () -> get(master, "nodes/two").at("/status/state").asString().equals("Ready"));
        master.run("route create default");
        master.run("inbound create in --node two --route default --protocol shadowsocks --port %d --allow-network %s/32"
                .formatted(inboundPort, SITE));
        master.run("user create anna");
        until(
                "the user has a link",
                () -> !get(master, "users/anna/link").path("links").isEmpty());
        return get(master, "users/anna/link").at("/links/0/link").asString();
    }

    private FirstLinkCheck linkCheck(Duration timeout) {
        return new FirstLinkCheck(new AccountCheck(xray, folder.resolve("check")), timeout);
    }

    private AutoCloseable startApp(URI link) throws IOException {
        List<String> login = List.of(link.getUserInfo().split(":", 2));
        Path config = Files.writeString(folder.resolve("app.json"), """
                {"inbounds": [{"protocol": "socks", "listen": "127.0.0.1", "port": %d}],
                 "outbounds": [{"protocol": "shadowsocks",
                   "settings": {"address": "%s", "port": %d, "method": "%s", "password": "%s"}}]}
                """.formatted(
                        socksPort, link.getHost(), link.getPort(), login.getFirst(), login.getLast()));
        return new ProcessBuilder(xray.toString(), "run", "-c", config.toString())
                .inheritIO()
                .start()::destroyForcibly;
    }

    /** Connects to the site through the app, as soon as the app listens. */
    private Socket connect() throws IOException {
        until("the app listens", () -> {
            new Socket(InetAddress.getLoopbackAddress(), socksPort).close();
            return true;
        });
        Socket user = new Socket(
                new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(InetAddress.getLoopbackAddress(), socksPort)));
        user.setSoTimeout(BOUND_MILLIS);
        user.connect(new InetSocketAddress(InetAddress.ofLiteral(SITE), sitePort));
        user.getOutputStream().write(GREETING);
        return user;
    }

    private static Socket accept(ServerSocket site) throws IOException {
        site.setSoTimeout(BOUND_MILLIS);
        Socket server = site.accept();
        server.setSoTimeout(BOUND_MILLIS);
        return server;
    }

    private static void download(Socket server, Socket user) throws IOException {
        byte[] piece = new byte[16 << 10]; // fits into the sockets' buffers
        for (int sent = 0; sent < BYTES; sent += piece.length) {
            new Random(sent).nextBytes(piece);
            server.getOutputStream().write(piece);
            assertThat(user.getInputStream().readNBytes(piece.length)).isEqualTo(piece);
        }
    }
}
