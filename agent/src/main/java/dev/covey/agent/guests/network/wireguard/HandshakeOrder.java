package dev.covey.agent.guests.network.wireguard;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prevents two new peers from starting their handshakes at the same moment. Turning keepalives on starts a handshake,
 * and both nodes get their assignments at the same time. If two handshakes cross, both fail, and WireGuard tries again
 * only after five seconds (REKEY-TIMEOUT, section 6.4 of its whitepaper). The node with the higher key therefore waits
 * a moment. That node must still start a handshake eventually, because it may be behind NAT. Not thread-safe.
 */
final class HandshakeOrder {

    /** Longer than a packet needs between continents. */
    private static final Duration HEAD_START = Duration.ofMillis(300);

    private final String ownKey;
    private final Map<String, Long> addedAt = new HashMap<>();

    HandshakeOrder(String ownKey) {
        this.ownKey = ownKey;
    }

    /**
     * Returns the keys of those current peers that get no keepalives yet.
     *
     * @param now monotonic nanoseconds
     */
    Set<String> deferred(Set<String> peers, long now) {
        addedAt.keySet().retainAll(peers);
        peers.forEach(key -> addedAt.putIfAbsent(key, now));
        return addedAt.entrySet().stream()
                .filter(peer -> peer.getKey().compareTo(ownKey) < 0 && now - peer.getValue() < HEAD_START.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
