package dev.covey.node.vpn;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.vpn.driver.DriverException;
import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.PortLayout;
import dev.covey.agent.vpn.driver.TrafficReading;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.agent.vpn.xray.XraySettings;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.InboundSettings;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundTls;
import dev.covey.pki.ca.PlaceholderCertificate;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.UserCredentials;
import dev.covey.wire.v1.EgressItem;
import dev.covey.wire.v1.InboundItem;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;

/** A real core with every way in, most of them on one port, beside a masquerade site and echo servers. */
final class ProtocolFixture implements AutoCloseable {

    static final String HOST = "127.0.0.1";
    static final String PROBE = "00000000-0000-4000-8000-000000000099";

    final TaskRunner tasks = new TaskRunner("test");
    final Path xray = Path.of(VpnApp.program("COVEY_XRAY"));
    final ServerSocket echo = new ServerSocket(0);
    final DatagramSocket udpEcho = new DatagramSocket(0, InetAddress.getLoopbackAddress());

    /** Where each datagram came from. */
    final List<SocketAddress> udpPeers = new CopyOnWriteArrayList<>();

    final Map<String, InboundSpec> specs = new TreeMap<>();
    VpnDriver driver;

    private final Path directory;
    private final Map<String, InboundConfig> configs = new TreeMap<>();
    private final Map<String, StoredCertificate> certificates = new HashMap<>();
    private final RealityKeys keys = RealityKeys.generate(IdGenerator.secure()::secret);
    private final int sitePort = VpnApp.freePort();

    ProtocolFixture(Path directory) throws IOException {
        this.directory = directory;
        driver = newDriver();
        Thread.ofVirtual().start(this::echoStreams);
        Thread.ofVirtual().start(this::echoDatagrams);
        int shared = VpnApp.freePort();
        // Any TLS 1.3 server will do as the masquerade site.
        add("trojan", sitePort, "trojan tcp tls site.test");
        add("vision", shared, "vless tcp reality a.test");
        add("xhttp-reality", shared, "vless xhttp reality a.test");
        add("grpc-reality", shared, "vless grpc reality b.test");
        add("ws-tls", shared, "vless ws tls c.test");
        add("upgrade-tls", shared, "vless httpupgrade tls c.test");
        add("trojan-shared", shared, "trojan tcp tls c.test");
        add("grpc-tls", shared, "vless grpc tls c.test");
        add("xhttp-tls", VpnApp.freePort(), "vless xhttp tls d.test");
        add(
                "fragments-reality",
                shared,
                "vless tcp reality e.test",
                Map.of("fingerprint", "firefox", "fragment", "100-200,20-30"));
        add(
                "fragments-tls",
                shared,
                "trojan tcp tls f.test",
                Map.of("fingerprint", "safari", "fragment", "20-40,0", "alpn", List.of("http/1.1")));
        add("multiplexed", shared, "vless ws tls f.test", Map.of("multiplex", 8, "fingerprint", "edge"));
        add(
                "xhttp-extra",
                shared,
                "vless xhttp reality e.test",
                Map.of(
                        "xhttpMode",
                        "packet-up",
                        "xhttpPadding",
                        "2000-3000",
                        "multiplex",
                        4,
                        "xhttpExtra",
                        List.of(
                                "sessionPlacement=header",
                                "xPaddingObfsMode=true",
                                "xPaddingKey=pad",
                                "uplinkHTTPMethod=PUT")));
        add("hysteria", shared, "hysteria2 quic tls c.test");
        add("hysteria-masked", VpnApp.freePort(), "hysteria2 quic tls c.test", Map.of("salamander", "a key"));
        add("vmess-ws", VpnApp.freePort(), "vmess ws none -");
        add("ss-128", VpnApp.freePort(), "shadowsocks tcp none 2022-blake3-aes-128-gcm");
        add("ss-256", VpnApp.freePort(), "shadowsocks tcp none 2022-blake3-aes-256-gcm");
        add("ss-old", VpnApp.freePort(), "shadowsocks tcp none chacha20-ietf-poly1305");
    }

    private VpnDriver newDriver() {
        return new XrayDriver(
                new XraySettings(xray, directory.resolve("core")),
                new HostState(HostPrograms.system(), tasks, Clock.system()),
                Clock.system(),
                IdGenerator.secure(),
                tasks);
    }

    private void add(String id, int port, String description) {
        add(id, port, description, Map.of());
    }

    /** The words are protocol, transport, security, and the server name or cipher. */
    private void add(String id, int port, String description, Map<String, Object> options) {
        List<String> words = List.of(description.split(" "));
        boolean reality = words.contains("reality");
        String path = words.contains("grpc") ? id : "/" + id;
        InboundSettings settings = ResourceSeeder.changed(
                InboundSettings.of("n", "", port, HOST),
                Map.of(
                        "protocol",
                        words.get(0),
                        "transport",
                        words.get(1),
                        "security",
                        words.get(2),
                        "path",
                        words.contains("tcp") || words.contains("quic") ? "" : path,
                        "cipher",
                        words.contains("shadowsocks") ? words.getLast() : "",
                        "masquerade",
                        reality ? "localhost:" + sitePort : "",
                        "serverNames",
                        words.contains("none") ? List.of() : List.of(words.getLast())));
        settings = ResourceSeeder.changed(settings, options);
        String serverKey =
                Base64.getEncoder().encodeToString(new byte[settings.stack().keyBytes()]);
        InboundSpec spec = new InboundSpec(
                settings, new SealedSecret(""), reality ? keys.publicKey() : serverKey, List.of("", "ab"));
        InboundItem.Builder item = InboundItem.newBuilder()
                .setId(id)
                .setPort(port)
                .setStack(EndpointItems.item(settings.stack()))
                .setOptions(EndpointItems.item(settings.connection()))
                .addAllServerNames(settings.tls().serverNames())
                .setMasqueradeHost("localhost")
                .setMasqueradePort(sitePort)
                .addAllShortIds(spec.shortIds())
                .setPrivateKey(reality ? keys.privateKey() : serverKey)
                .setEgress(EgressItem.newBuilder().addAllowedNetworks(HOST));
        if (words.contains("tls")) {
            StoredCertificate held = certificates.computeIfAbsent(words.getLast(), ProtocolFixture::selfSigned);
            spec = spec.withTls(new InboundTls(Optional.empty(), Optional.of(held), true, "", ""));
            item.setCertificate(held.chain()).setPrivateKey(held.key().box());
        }
        specs.put(id, spec);
        configs.put(id, InboundConfig.of(item.build()));
    }

    private static StoredCertificate selfSigned(String name) {
        P256Key key = P256Key.generate();
        var certificate = PlaceholderCertificate.of(key, name, Instant.now().minusSeconds(60), Duration.ofDays(1));
        return new StoredCertificate(PemCodec.text(List.of(certificate)), new SealedSecret(key.pem()));
    }

    /** Serves exactly these inbounds, as the reconciler would. */
    void serve(Collection<String> ids) throws DriverException {
        driver.ensureRunning();
        Map<String, VpnDriver.Served> served = driver.served();
        for (String id : served.keySet()) {
            if (!ids.contains(id)) {
                driver.close(id);
            }
        }
        List<InboundConfig> placed =
                PortLayout.arrange(ids.stream().map(configs::get).toList());
        driver.route(placed);
        for (InboundConfig inbound : placed) {
            var before =
                    served.getOrDefault(inbound.id(), new VpnDriver.Served("", Map.of(VpnDriver.PROBE_USER, PROBE)));
            if (!before.fingerprint().equals(inbound.fingerprint())) {
                driver.open(inbound, before.users());
            }
        }
    }

    void restartAgent() throws DriverException {
        driver.stop(VpnDriver.StopMode.GOES_ON);
        driver = newDriver();
        serve(specs.keySet());
    }

    static String credential(long user) {
        return UserCredentials.forInbound("key", "user " + user);
    }

    /** Admits a user to an inbound, and returns the entry of the user's profile, named INBOUND/USER. */
    ProfileEntry admit(String inbound, long user) throws DriverException {
        driver.addUsers(inbound, Map.of(user, credential(user)));
        return new ProfileEntry.Server(
                inbound + "/" + user,
                InboundEndpoint.offered(HOST, Objects.requireNonNull(specs.get(inbound)))
                        .getFirst(),
                credential(user));
    }

    TrafficReading.Bytes counted(long user) {
        return driver.read().orElseThrow().users().getOrDefault(user, TrafficReading.Bytes.NONE);
    }

    private void echoStreams() {
        try {
            while (!echo.isClosed()) {
                Socket socket = echo.accept();
                Thread.ofVirtual()
                        .start(new FutureTask<>(() -> socket.getInputStream().transferTo(socket.getOutputStream())));
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    private void echoDatagrams() {
        try {
            while (!udpEcho.isClosed()) {
                DatagramPacket packet = new DatagramPacket(new byte[1500], 1500);
                udpEcho.receive(packet);
                udpPeers.add(packet.getSocketAddress());
                udpEcho.send(packet);
            }
        } catch (IOException e) {
            // The test is over.
        }
    }

    @Override
    public void close() throws IOException {
        driver.stop(VpnDriver.StopMode.ENDS);
        tasks.close();
        echo.close();
        udpEcho.close();
    }
}
