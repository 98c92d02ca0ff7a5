package dev.covey.master.platform.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HeartbeatTrackerTest {
    private long now;
    private final HeartbeatTracker tracker = new HeartbeatTracker(() -> now);

    private void listen(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now += Duration.ofSeconds(1).toNanos();
            tracker.listening();
        }
    }

    private Duration silence() {
        return Duration.ofNanos(now - tracker.lastHeard("w1").orElseThrow());
    }

    @Test
    void aPauseOfTheMasterDoesNotCountAsMissedHeartbeats() {
        tracker.beat("w1", false, Optional.empty());
        listen(1);

        now += Duration.ofMinutes(1).toNanos();
        assertThat(silence()).as("before the dispatcher has woken up").hasSeconds(3);

        tracker.listening();
        listen(1);
        assertThat(silence()).hasSeconds(4);
        tracker.beat("w1", true, Optional.empty());
        assertThat(tracker.isLate("w1")).isFalse();

        listen(12);
        assertThat(silence()).hasSeconds(12);
    }

    @Test
    void gapsWithinASessionMakeANodeLateForAWhileAndARestartDoesNot() {
        tracker.beat("w1", false, Optional.empty());
        listen(8);
        tracker.beat("w1", false, Optional.empty());
        assertThat(tracker.isLate("w1")).isFalse();

        listen(8);
        tracker.beat("w1", true, Optional.empty());
        assertThat(tracker.isLate("w1")).as("after one gap").isFalse();

        listen(8);
        tracker.beat("w1", true, Optional.empty());
        assertThat(tracker.isLate("w1")).isTrue();

        listen(120);
        assertThat(tracker.isLate("w1")).isFalse();
    }

    @Test
    void theLastContactOfARemovedNodeIsKeptUntilItsLeasesHaveExpired() {
        listen(100);
        tracker.beat("w1", false, Optional.empty());
        tracker.recordTwoWayContact("w1");
        tracker.forget("w1");
        assertThat(tracker.lastTwoWayContact("w1")).contains(now);

        long contact = now;
        listen(3600);
        tracker.forget("w2");
        assertThat(tracker.lastTwoWayContact("w1"))
                .as("while the longest lease may last")
                .contains(contact);

        listen(400);
        tracker.forget("w2");
        assertThat(tracker.lastTwoWayContact("w1")).isEmpty();
    }
}
