package dev.covey.agent.guests.network.wireguard;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PeerSilenceTest {
    private final PeerSilence silence = new PeerSilence();

    private List<String> at(int second, long received, long sent) {
        return silence.observe(
                Map.of("peer", new WireGuardStatus.Transfer(received, sent)),
                Duration.ofSeconds(second).toNanos());
    }

    @Test
    void keepalivesNeedNoAnswer() {
        for (int count = 0; count <= 6; count++) {
            assertThat(at(25 * count, 92, 148 + 32L * count)).isEmpty();
        }
    }

    @Test
    void dataDoesUntilOneComes() {
        assertThat(at(0, 92, 148)).isEmpty();
        assertThat(at(5, 92, 900)).isEmpty();
        assertThat(at(15, 92, 1900)).isEmpty();
        assertThat(at(20, 92, 1900)).containsExactly("peer");
        assertThat(at(25, 124, 1900)).isEmpty();
    }
}
