package dev.covey.store.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerContactTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            a distant member between two heartbeats, 100 100 100 100 100,   200, true
            a distant member that has gone silent,   100 100 100 100 100,   500, false
            a near member between two heartbeats,    1 1 1 1 1,             200, false
            a near member on a busy machine,         300 1 300 300 300,     200, false
            a member that has moved away,            1 100 100 100 100 100, 200, true
            a member whose distance is not known,    100,                   0,   false
            """)
    void contactIsRecentInProportionToTheDistance(String name, String pollMillis, int silenceMillis, boolean recent) {
        FakeClock clock = new FakeClock();
        PeerContact contact = new PeerContact(clock);
        for (String millis : pollMillis.split(" ", -1)) {
            contact.polled(Duration.ofMillis(Long.parseLong(millis)));
        }
        clock.advance(Duration.ofMinutes(1));
        contact.received();
        clock.advance(Duration.ofMillis(silenceMillis));

        assertThat(contact.isRecent(Duration.ofMillis(500))).as(name).isEqualTo(recent);
    }
}
