package dev.covey.store.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerContactTest {

    private final FakeClock clock = new FakeClock();
    private final PeerContact contact = new PeerContact(clock);

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a distant member between two heartbeats, 100, 100, 200,  true,  false
            a distant member that misses heartbeats, 100, 100, 500,  false, false
            a distant member that has frozen,        300, 300, 1600, false, true
            a near member between two heartbeats,    1,   1,   200,  false, false
            a near member that has frozen,           1,   50,  1600, false, true
            a busy member between two heartbeats,    1,   300, 200,  false, false
            a busy member that pauses,               1,   300, 1600, false, false
            a busy member that has frozen,           1,   300, 3000, false, true
            """)
    void silenceIsJudgedByDistanceAndLoad(
            String name, int fastMillis, int slowMillis, int silenceMillis, boolean recent, boolean silent) {
        contact.polled(Duration.ofMinutes(1));
        for (int i = 0; i < 5; i++) {
            contact.polled(Duration.ofMillis(fastMillis));
            contact.polled(Duration.ofMillis(slowMillis));
        }
        clock.advance(Duration.ofMinutes(1));
        contact.received();
        clock.advance(Duration.ofMillis(silenceMillis));

        assertThat(contact.isRecent(Duration.ofMillis(500))).as(name).isEqualTo(recent);
        assertThat(!contact.untilSilent(Duration.ofMillis(1600)).isPositive())
                .as(name)
                .isEqualTo(silent);
    }
}
