package dev.covey.agent.guests.network.wireguard;

import dev.covey.wire.v1.PeerItem;
import dev.covey.wire.v1.SegmentItem;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The WireGuard peers of a node, merged across all its networks.
 *
 * @param byKey the peers by public key
 */
record WireGuardPeers(Map<String, Peer> byKey) {

    /** Keeps firewall and NAT mappings open. */
    private static final int KEEP_ALIVE_SECONDS = 25;

    /** A peer's endpoint and the addresses that are routed to it. */
    record Peer(String at, Set<String> addresses) {}

    static WireGuardPeers of(List<SegmentItem> segments) {
        Map<String, Peer> all = new TreeMap<>();
        for (SegmentItem segment : segments) {
            for (PeerItem peer : segment.getPeersList()) {
                String host = peer.getHost().contains(":") ? "[%s]" : "%s";
                all.computeIfAbsent(
                                peer.getKey(),
                                _ -> new Peer(host.formatted(peer.getHost()) + ":" + peer.getPort(), new TreeSet<>()))
                        .addresses()
                        .addAll(peer.getAddressesList());
            }
        }
        return new WireGuardPeers(all);
    }

    Set<String> addresses() {
        Set<String> all = new TreeSet<>();
        byKey.values().forEach(peer -> all.addAll(peer.addresses()));
        return all;
    }

    /** Returns the configuration for wg(8), without keepalives for the peers whose keys are {@code deferred}. */
    String configuration(String privateKey, int port, Set<String> deferred) {
        StringBuilder text = new StringBuilder("[Interface]\n");
        text.append("PrivateKey = %s\nListenPort = %d\n".formatted(privateKey, port));
        byKey.forEach((key, peer) -> {
            text.append("[Peer]\nPublicKey = %s\nEndpoint = %s\nPersistentKeepalive = %d\n"
                    .formatted(key, peer.at(), deferred.contains(key) ? 0 : KEEP_ALIVE_SECONDS));
            if (!peer.addresses().isEmpty()) { // the target of a migration has none yet
                text.append(peer.addresses().stream()
                        .map(address -> address + "/32")
                        .collect(Collectors.joining(", ", "AllowedIPs = ", "\n")));
            }
        });
        return text.toString();
    }
}
