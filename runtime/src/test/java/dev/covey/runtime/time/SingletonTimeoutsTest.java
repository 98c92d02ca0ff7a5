package dev.covey.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SingletonTimeoutsTest {

    /** The worker's clock is as slow, and the master's as fast, as they may be. */
    @ParameterizedTest
    @ValueSource(longs = {8_000, 8_999, 20_000, 300_000, 3_600_000})
    void aSingletonIsWithdrawnAndDeadBeforeItIsRescheduledDespiteClockDrift(long leaseMillis) {
        var timeouts = new SingletonTimeouts(Duration.ofMillis(leaseMillis));
        double dead = (leaseMillis + SingletonTimeouts.STOP_MARGIN.toMillis()) / (1 - SingletonTimeouts.RATE_ERROR);
        double again = timeouts.rescheduled().toMillis() / (1 + SingletonTimeouts.RATE_ERROR);

        assertThat(dead).isLessThan(again);
        assertThat(timeouts.withdrawn()).isStrictlyBetween(timeouts.lease(), timeouts.rescheduled());
        assertThat(SingletonTimeouts.KILL_DELAY).isLessThan(SingletonTimeouts.STOP_MARGIN);
    }
}
