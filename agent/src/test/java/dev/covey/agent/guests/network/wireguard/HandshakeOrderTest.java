package dev.covey.agent.guests.network.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class HandshakeOrderTest {

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    /** Returns whether a node configures keepalives for its only peer. */
    private static boolean keepsAlive(HandshakeOrder node, String peer, long now) {
        var peers = new WireGuardPeers(Map.of(peer, new WireGuardPeers.Peer("192.0.2.1:51820", Set.of())));
        return peers.configuration("private", 51820, node.deferred(Set.of(peer), now))
                .contains("PersistentKeepalive = 25");
    }

    @Test
    void oneOfTwoNewPeersStartsTheHandshakeAndThenBothSendKeepalives() {
        HandshakeOrder a = new HandshakeOrder("a");
        HandshakeOrder b = new HandshakeOrder("b");

        assertThat(keepsAlive(a, "b", 0)).isTrue();
        assertThat(keepsAlive(b, "a", 0)).isFalse();
        assertThat(keepsAlive(a, "b", SECOND)).isTrue();
        assertThat(keepsAlive(b, "a", SECOND)).isTrue();
    }

    @Test
    void aPeerThatReturnsIsNewAgain() {
        HandshakeOrder b = new HandshakeOrder("b");
        assertThat(keepsAlive(b, "a", 0)).isFalse();
        assertThat(b.deferred(Set.of(), SECOND)).isEmpty();

        assertThat(keepsAlive(b, "a", 2 * SECOND)).isFalse();
    }
}
