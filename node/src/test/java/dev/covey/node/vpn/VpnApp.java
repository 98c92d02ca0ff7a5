package dev.covey.node.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.format.SubscriptionFormat;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A real app that runs the servers of a real profile, each behind a SOCKS port of its own. */
final class VpnApp implements AutoCloseable {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Set<Integer> USED = new HashSet<>();

    final SubscriptionFormat format;

    /** By the server's name; without those that the format leaves out. */
    final Map<String, Integer> ports = new TreeMap<>();

    private final Process process;

    /**
     * Mihomo finds a flow by the sender's address alone. A port that was used before would send through the earlier
     * server, so each stays taken until the app ends.
     */
    private final List<DatagramSocket> senders = new ArrayList<>();

    VpnApp(SubscriptionFormat format, List<ProfileEntry> entries, Path directory, UnaryOperator<String> edit)
            throws IOException {
        this.format = format;

        JsonNode profile = Json.readTree(format.write(entries, SplitRouting.NONE));
        Path file = Files.createTempFile(directory, "app", ".json");
        boolean grouped = entries.getFirst() instanceof ProfileEntry.Server server
                && !server.group().isEmpty();
        ObjectNode config = grouped
                ? completeConfig(profile)
                : switch (format) {
                    case XRAY -> xray(profile);
                    case MIHOMO -> mihomo(profile);
                    default -> singBox(profile);
                };
        List<String> command = format == SubscriptionFormat.MIHOMO
                ? List.of(program("COVEY_MIHOMO"), "-d", ".", "-f", file.toString())
                : List.of(program("COVEY_" + format), "run", "-c", file.toString());
        Files.writeString(file, edit.apply(config.toString()));
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(Path.of(file + ".log").toFile())
                .start();
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().untilAsserted(() -> {
            assertThat(process.isAlive())
                    .as(Files.readString(Path.of(file + ".log")))
                    .isTrue();
            for (int port : ports.values()) {
                new Socket(LOOPBACK, port).close();
            }
        });
    }

    /** A profile with a group runs as it is, behind the port with the empty name. */
    private ObjectNode completeConfig(JsonNode profile) {
        String text = (profile.isArray() ? profile.get(0) : profile).toString();
        return Json.readObject(Json.utf8(text.replaceFirst(":(10808|2080|7890)\\b", ":" + port(""))));
    }

    private ObjectNode xray(JsonNode profile) {
        ObjectNode config = Json.object();
        for (JsonNode each : profile) {
            String name = each.path("remarks").asString();
            ObjectNode outbound = ((ObjectNode) each.at("/outbounds/0")).put("tag", name);
            config.withArray("outbounds").add(outbound);
            // Xray shares one QUIC connection, and so one login, among all outbounds that name the same server.
            if (name.startsWith("hysteria") && ports.size() % 2 == 1) {
                outbound.withObjectProperty("settings").put("address", "localhost");
            }
            if (outbound.at("/streamSettings/sockopt") instanceof ObjectNode socket) {
                socket.put("dialerProxy", name + "/dialer");
                config.withArray("outbounds").add(((ObjectNode) each.at("/outbounds/1")).put("tag", name + "/dialer"));
            }
            config.withArray("inbounds")
                    .addObject()
                    .put("tag", name)
                    .put("listen", "127.0.0.1")
                    .put("port", port(name))
                    .put("protocol", "socks")
                    .putObject("settings")
                    .put("udp", true);
            config.withArray("/routing/rules")
                    .addObject()
                    .put("inboundTag", name)
                    .put("outboundTag", name);
        }
        return config;
    }

    private ObjectNode singBox(JsonNode profile) {
        ObjectNode config = Json.object();
        profile.path("outbounds")
                .valueStream()
                .filter(each -> each.has("server"))
                .forEach(each -> {
                    String name = each.path("tag").asString();
                    config.withArray("outbounds").add(each);
                    config.withArray("inbounds")
                            .addObject()
                            .put("tag", name)
                            .put("type", "socks")
                            .put("listen", "127.0.0.1")
                            .put("listen_port", port(name));
                    config.withArray("/route/rules")
                            .addObject()
                            .put("inbound", name)
                            .put("outbound", name);
                });
        return config;
    }

    private ObjectNode mihomo(JsonNode profile) {
        ObjectNode config = Json.object();
        config.set("proxies", profile.path("proxies"));
        for (JsonNode each : profile.path("proxies")) {
            String name = each.path("name").asString();
            config.withArray("listeners")
                    .addObject()
                    .put("name", name)
                    .put("type", "socks")
                    .put("listen", "127.0.0.1")
                    .put("port", port(name))
                    .put("udp", true)
                    .put("proxy", name);
        }
        return config;
    }

    private int port(String server) {
        return ports.computeIfAbsent(server, _ -> freePort());
    }

    static String program(String variable) {
        return Optional.ofNullable(System.getenv(variable))
                .orElseGet(() -> Assumptions.abort("skipped: set " + variable));
    }

    static synchronized int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return USED.add(socket.getLocalPort()) ? socket.getLocalPort() : freePort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Socket connect(String server, String host, int port) throws IOException {
        Socket socket = new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(LOOPBACK, port(server))));
        socket.setSoTimeout(20_000);
        socket.connect(new InetSocketAddress(host, port), 20_000);
        return socket;
    }

    /** A UDP association (RFC 1928, 7). */
    record UdpTunnel(Socket control, DatagramSocket socket) implements AutoCloseable {

        void send(int port, int bytes) throws IOException {
            byte[] packet = ByteBuffer.allocate(10 + bytes)
                    .putInt(1)
                    .put(LOOPBACK.getAddress())
                    .putShort((short) port)
                    .array();
            socket.send(new DatagramPacket(packet, packet.length));
        }

        boolean receives(int millis) throws IOException {
            socket.setSoTimeout(millis);
            try {
                socket.receive(new DatagramPacket(new byte[1500], 1500));
                return true;
            } catch (IOException e) {
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            control.close();
        }
    }

    UdpTunnel associate(String server) throws IOException {
        Socket control = new Socket(LOOPBACK, port(server));
        control.getOutputStream().write(new byte[] {5, 1, 0});
        control.getInputStream().skipNBytes(2);
        control.getOutputStream().write(new byte[] {5, 3, 0, 1, 0, 0, 0, 0, 0, 0});
        DatagramSocket socket = new DatagramSocket();
        senders.add(socket);
        socket.connect(
                LOOPBACK,
                ByteBuffer.wrap(control.getInputStream().readNBytes(10)).getChar(8));
        return new UdpTunnel(control, socket);
    }

    @Override
    public void close() {
        process.destroyForcibly();
        senders.forEach(DatagramSocket::close);
    }
}
