package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.guests.network.BridgeNames;
import dev.covey.agent.guests.network.TunnelDriver;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.pki.RandomSource;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.process.DetachedCommand;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Manages the WireGuard device, routes and firewall rules for one node's private networks. */
public final class WireGuardDriver implements TunnelDriver {

    /** Leaves room for WireGuard's overhead on typical internet paths. */
    private static final String MTU = "1420";

    private static final Path DEVICES = Path.of("/sys/class/net");
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4");

    private final String node;
    private final String device;
    private final int port;
    private final HostPrograms programs;
    private final String privateKey;
    private final String publicKey;
    private final HandshakeOrder handshakes;
    private List<SegmentItem> applied = List.of();
    private Set<String> appliedDeferred = Set.of();

    /**
     * Loads or generates the key, and checks whether this machine supports WireGuard.
     *
     * @param node the node's id
     * @param keyFile holds the private key; created if missing
     * @param port the UDP port
     * @param path the directories to search for programs
     */
    public WireGuardDriver(String node, Path keyFile, int port, String path, RandomSource random) throws IOException {
        this.node = node;
        this.device = BridgeNames.name(node, "");
        this.port = port;
        this.programs = new HostPrograms(path);
        RealityKeys keys = Files.exists(keyFile) ? loadKeys(keyFile) : generateKeys(keyFile, random);
        this.privateKey = standard(keys.privateKey());
        this.publicKey = isAvailable() ? standard(keys.publicKey()) : "";
        this.handshakes = new HandshakeOrder(publicKey);
    }

    private static RealityKeys loadKeys(Path file) throws IOException {
        return RealityKeys.of(Files.readString(file).strip());
    }

    private static RealityKeys generateKeys(Path file, RandomSource random) {
        RealityKeys keys = RealityKeys.generate(random);
        SecretFile.write(file, keys.privateKey().getBytes(StandardCharsets.US_ASCII));
        return keys;
    }

    /** Reality and WireGuard both use X25519 keys, in different base64 alphabets. */
    private static String standard(String urlSafe) {
        return Base64.getEncoder().encodeToString(Base64.getUrlDecoder().decode(urlSafe));
    }

    private boolean isAvailable() {
        return List.of("wg", "ip", "nft").stream()
                        .allMatch(p -> programs.find(p).isPresent())
                && (inKernel() || programs.find("wireguard-go").isPresent());
    }

    private boolean inKernel() {
        return Files.exists(Path.of("/sys/module/wireguard")) || programs.tryRun("modprobe", "-n", "-q", "wireguard");
    }

    @Override
    public String key() {
        return publicKey;
    }

    @Override
    public boolean reconcile(List<SegmentItem> segments, long now) throws IOException {
        WireGuardPeers peers = WireGuardPeers.of(segments);
        Set<String> deferred = handshakes.deferred(peers.byKey().keySet(), now);
        boolean there = Files.exists(DEVICES.resolve(device));
        if (segments.isEmpty()) {
            if (there) {
                programs.output("ip", "link", "delete", device);
                programs.output("nft", "delete", "table", "inet", device);
            }
            applied = segments;
            return true;
        }
        if (!there) {
            createDevice();
        }
        if (!there || !segments.equals(applied) || !deferred.equals(appliedDeferred)) {
            // Also for an existing device: the previous agent may have died just after creating it.
            programs.output("ip", "link", "set", device, "mtu", MTU, "up");
            programs.pipe(peers.configuration(privateKey, port, deferred), "wg", "syncconf", device, "/dev/stdin");
            syncRoutes(peers.addresses());
            programs.pipe(new NetworkIsolationRules(node, device, segments).rules(), "nft", "-f", "-");
            applied = segments;
            appliedDeferred = deferred;
        }
        for (SegmentItem segment : segments) {
            enableProxyArp(BridgeNames.name(node, segment.getNetwork()));
        }
        return deferred.isEmpty();
    }

    /** Uses the kernel module, or else a wireguard-go process that outlives the agent. */
    private void createDevice() throws IOException {
        if (!programs.tryRun("ip", "link", "add", device, "type", "wireguard")) {
            String program = programs.find("wireguard-go").map(Path::toString).orElse("wireguard-go");
            List<String> command = DetachedCommand.of("wireguard", List.of(program, device));
            programs.output(command.toArray(String[]::new));
        }
    }

    private void syncRoutes(Set<String> addresses) throws IOException {
        Set<String> led = programs.output("ip", "-4", "route", "show", "dev", device)
                .lines()
                .map(line -> line.split(" ", 2)[0])
                .collect(Collectors.toCollection(TreeSet::new));
        StringBuilder changes = new StringBuilder();
        for (String address : addresses) {
            if (!led.remove(address)) {
                changes.append("route replace %s/32 dev %s\n".formatted(address, device));
            }
        }
        led.forEach(old -> changes.append("route delete %s dev %s\n".formatted(old, device)));
        programs.pipe(changes.toString(), "ip", "-batch", "-");
    }

    /** A bridge exists only while it has containers. */
    private static void enableProxyArp(String bridge) throws IOException {
        if (Files.exists(DEVICES.resolve(bridge))) {
            set(SETTINGS.resolve("conf").resolve(bridge).resolve("proxy_arp"), "1");
            set(SETTINGS.resolve("neigh").resolve(bridge).resolve("proxy_delay"), "0");
        }
    }

    private static void set(Path setting, String value) throws IOException {
        try {
            if (!Files.readString(setting).strip().equals(value)) {
                Files.writeString(setting, value);
            }
        } catch (NoSuchFileException e) {
            // The bridge has just been removed.
        } catch (IOException e) {
            throw new IOException("Cannot set %s: %s.".formatted(setting, e), e);
        }
    }
}
