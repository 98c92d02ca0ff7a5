package dev.covey.agent.guests.network.wireguard;

import dev.covey.agent.guests.network.TunnelDriver;
import dev.covey.agent.platform.host.BridgeNames;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import dev.covey.agent.platform.packages.SystemPackages;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import dev.covey.pki.keys.RealityKeys;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.SegmentItem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the WireGuard device, routes and firewall rules for one node's private networks. */
public final class WireGuardDriver implements TunnelDriver {

    private static final Logger LOG = LoggerFactory.getLogger(WireGuardDriver.class);

    private static final Duration OBSERVE_INTERVAL = Duration.ofSeconds(4);

    private final String node;
    private final String device;
    private final int port;
    private final HostPrograms programs;
    private final String privateKey;
    private final String publicKey;
    private final HandshakeOrder handshakes;
    private final NftablesTable isolation;
    private final ResourceKeeper tunnel;
    private final ResourceKeeper proxyArp;
    private final PeerSilence silence = new PeerSilence();
    private volatile List<String> silentPeers = List.of();
    private long observeAt = Long.MIN_VALUE;
    private volatile boolean available;

    /** Whether the table may exist, as one of an earlier agent may. */
    private boolean isolated = true;

    /**
     * Loads or generates the key.
     *
     * @param node the node's id
     * @param keyFile holds the private key; created if it is missing or damaged
     * @param port the UDP port; 0 for any
     */
    public WireGuardDriver(String node, Path keyFile, int port, HostState host, RandomSource random)
            throws IOException {
        this.node = node;
        this.device = BridgeNames.tunnel(node);
        this.port = port;
        this.programs = host.programs();
        RealityKeys keys = loadKeys(keyFile).orElseGet(() -> generateKeys(keyFile, random));
        this.privateKey = standard(keys.privateKey());
        this.publicKey = standard(keys.publicKey());
        this.handshakes = new HandshakeOrder(publicKey);
        this.isolation = new NftablesTable(host, "inet " + device);
        this.tunnel = host.keeper();
        this.proxyArp = host.keeper();
    }

    /** Returns the time of the last handshake with each peer of a node, by its endpoint; empty if it has no tunnel. */
    public static Optional<Map<String, Instant>> handshakes(HostPrograms programs, String node) {
        try {
            return Optional.of(
                    WireGuardStatus.read(programs, BridgeNames.tunnel(node)).handshakes());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** A damaged key can be replaced, because peers learn the public key from the masters. */
    private static Optional<RealityKeys> loadKeys(Path file) {
        Optional<String> text = SecretFile.readText(file, 1 << 16);
        try {
            return text.map(String::strip).map(RealityKeys::of);
        } catch (ProblemException e) {
            LOG.warn("{} is damaged, so this node gets a new key for its tunnels", file);
            return Optional.empty();
        }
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

    /** Looks for the programs until it has found them. One that goes missing later must not take the key from peers. */
    @Override
    public String key() {
        if (!available) {
            available = SystemPackages.canTunnel(programs);
        }
        return available ? publicKey : "";
    }

    @Override
    public boolean reconcile(List<SegmentItem> segments, long now) throws IOException {
        WireGuardPeers peers = WireGuardPeers.of(segments);
        Set<String> deferred = handshakes.deferred(peers.byKey().keySet(), now);
        if (peers.byKey().isEmpty()) {
            silentPeers = silence.observe(Map.of(), now);
        }
        if (segments.isEmpty()) {
            remove();
            return true;
        }
        // First, so that the networks are closed even if there can be no tunnel.
        isolation.apply(new NetworkIsolationRules(node, device, segments).rules());
        isolated = true;
        String configuration = peers.configuration(privateKey, port, deferred);
        tunnel.apply(new WireGuardDevice(programs, device, port, publicKey, configuration, peers));
        // A bridge exists only while it has containers.
        proxyArp.apply(new KernelSettings(segments.stream()
                .flatMap(segment -> NetworkDevice.find(BridgeNames.name(node, segment.getNetwork())).stream())
                .flatMap(bridge -> KernelSettings.Setting.proxyArp(bridge).stream())
                .toList()));
        if (!peers.byKey().isEmpty() && now >= observeAt) {
            observeAt = now + OBSERVE_INTERVAL.toNanos();
            silentPeers = silence.observe(WireGuardStatus.read(programs, device).transfers(), now);
        }
        return deferred.isEmpty();
    }

    /** Returns the keys of the peers that do not answer. Thread-safe. */
    public List<String> silentPeers() {
        return silentPeers;
    }

    @Override
    public void disconnect(SegmentItem segment) throws IOException {
        String bridge = BridgeNames.name(node, segment.getNetwork());
        if (NetworkDevice.find(bridge).filter(NetworkDevice::isUp).isPresent()) {
            programs.output("ip", "link", "set", "dev", bridge, "down");
        }
    }

    private void remove() throws IOException {
        tunnel.release();
        proxyArp.release();
        if (NetworkDevice.find(device).isPresent()) {
            WireGuardDevice.delete(programs, device);
        }
        if (isolated) {
            isolation.delete();
            isolated = false;
        }
    }
}
