package dev.covey.agent.vpn.xray;

import static org.awaitility.Awaitility.await;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A user's app: a real client program with a SOCKS port. */
final class VpnClient implements AutoCloseable {

    private final Process process;
    private final int socks;

    /** What a share link tells an app. */
    record Profile(
            String host, int port, String site, String credential, String publicKey, String shortId, String source) {

        /** The same, but with connections from this address. */
        Profile from(String address) {
            return new Profile(host, port, site, credential, publicKey, shortId, address);
        }
    }

    private VpnClient(List<String> command, int socks) throws IOException {
        this.socks = socks;
        this.process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(this::listens);
    }

    static VpnClient xray(Path binary, Path directory, Profile profile) throws IOException {
        int socks = RealCore.freePort();
        Path config = Files.createTempFile(directory, "client", ".json");
        Files.write(config, Json.bytes(xrayConfig(profile, socks)));
        return new VpnClient(List.of(binary.toString(), "run", "-config", config.toString()), socks);
    }

    static VpnClient singBox(Path binary, Path directory, Profile profile) throws IOException {
        int socks = RealCore.freePort();
        Path config = Files.createTempFile(directory, "client", ".json");
        Files.write(config, Json.bytes(singBoxConfig(profile, socks)));
        return new VpnClient(List.of(binary.toString(), "run", "-c", config.toString()), socks);
    }

    /** Starts Xray with this one outbound. */
    static VpnClient withOutbound(Path binary, Path directory, Object outbound) throws IOException {
        int socks = RealCore.freePort();
        Object inbound =
                Map.of("listen", "127.0.0.1", "port", socks, "protocol", "socks", "settings", Map.of("udp", true));
        Path config = Files.createTempFile(directory, "client", ".json");
        Files.write(config, Json.bytes(Map.of("inbounds", List.of(inbound), "outbounds", List.of(outbound))));
        return new VpnClient(List.of(binary.toString(), "run", "-config", config.toString()), socks);
    }

    int socksPort() {
        return socks;
    }

    /** A connection to a server through the VPN. */
    Socket connect(int port) throws IOException {
        return connect("127.0.0.1", port);
    }

    Socket connect(String host, int port) throws IOException {
        Socket socket =
                new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(InetAddress.getLoopbackAddress(), socks)));
        socket.setSoTimeout(30_000);
        socket.connect(InetSocketAddress.createUnresolved(bracketed(host), port), 30_000);
        return socket;
    }

    /**
     * Whether a few bytes come back from an echo server. A core that serves a site for the first time lets its first
     * clients wait by five seconds each until it has looked at that site.
     */
    boolean works(int port) {
        try (Socket socket = connect(port)) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(new byte[] {1, 2, 3});
            return socket.getInputStream().readNBytes(3).length == 3;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Sends each host its own name by UDP (RFC 1928, section 7) and returns the echoes. It sends one more round after
     * the expected number has arrived, so that unexpected ones show up too.
     */
    Set<String> udpEchoes(List<String> hosts, int port, int expected) throws IOException {
        Set<String> echoes = new TreeSet<>();
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(InetAddress.getLoopbackAddress(), socks);
            socket.setSoTimeout(500);
            for (int round = 0; round < 30 && echoes.size() < expected; round++) {
                exchange(socket, hosts, port, echoes);
            }
            exchange(socket, hosts, port, echoes);
        }
        return echoes;
    }

    private static void exchange(DatagramSocket socket, List<String> hosts, int port, Set<String> echoes)
            throws IOException {
        for (String host : hosts) {
            String address = bracketed(host);
            ByteBuffer bytes = ByteBuffer.allocate(512)
                    .putInt(3)
                    .put((byte) address.length())
                    .put(Json.utf8(address))
                    .putShort((short) port)
                    .put(Json.utf8("#" + host));
            socket.send(new DatagramPacket(bytes.array(), bytes.position()));
        }
        try {
            while (!socket.isClosed()) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                String text = new String(packet.getData(), 0, packet.getLength(), StandardCharsets.ISO_8859_1);
                echoes.add(text.substring(text.lastIndexOf('#') + 1));
            }
        } catch (SocketTimeoutException e) {
            // No more echoes are on their way.
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    private boolean listens() throws IOException {
        try (Socket probe = new Socket(InetAddress.getLoopbackAddress(), socks)) {
            return probe.isConnected();
        }
    }

    static Map<String, Object> xrayConfig(Profile profile, int socks) {
        Map<String, Object> user = Map.of(
                "id", profile.credential(),
                "encryption", "none",
                "flow", "xtls-rprx-vision-udp443");
        Map<String, Object> server = Map.of(
                "address", profile.host(),
                "port", profile.port(),
                "users", List.of(user));
        Map<String, Object> reality = Map.of(
                "serverName",
                profile.site(),
                "fingerprint",
                "chrome",
                "publicKey",
                profile.publicKey(),
                "shortId",
                profile.shortId());
        return Map.of(
                "log", Map.of("loglevel", "none"),
                "inbounds",
                        List.of(Map.of(
                                "listen",
                                "127.0.0.1",
                                "port",
                                socks,
                                "protocol",
                                "socks",
                                "settings",
                                Map.of("udp", true))),
                "outbounds",
                        List.of(Map.of(
                                "protocol",
                                "vless",
                                "sendThrough",
                                profile.source(),
                                "settings",
                                Map.of("vnext", List.of(server)),
                                "streamSettings",
                                Map.of(
                                        "network", "raw",
                                        "security", "reality",
                                        "realitySettings", reality))));
    }

    static Map<String, Object> singBoxConfig(Profile profile, int socks) {
        Map<String, Object> tls = Map.of(
                "enabled",
                true,
                "server_name",
                profile.site(),
                "utls",
                Map.of("enabled", true, "fingerprint", "chrome"),
                "reality",
                Map.of("enabled", true, "public_key", profile.publicKey(), "short_id", profile.shortId()));
        return Map.of(
                "inbounds",
                List.of(Map.of("type", "socks", "listen", "127.0.0.1", "listen_port", socks)),
                "outbounds",
                List.of(Map.of(
                        "type",
                        "vless",
                        "server",
                        profile.host(),
                        "server_port",
                        profile.port(),
                        "uuid",
                        profile.credential(),
                        "flow",
                        "xtls-rprx-vision",
                        "tls",
                        tls)));
    }

    private static String bracketed(String host) {
        return host.contains(":") ? "[" + host + "]" : host;
    }
}
