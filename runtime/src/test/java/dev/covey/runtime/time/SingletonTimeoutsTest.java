package dev.covey.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SingletonTimeoutsTest {

    /** The worker's clock is as slow, and the master's as fast, as they may be. */
    @Test
    void aSingletonIsDeadBeforeItIsRescheduledDespiteClockDrift() {
        double dead = SingletonTimeouts.DEAD.toMillis() / (1 - SingletonTimeouts.RATE_ERROR);
        double again = SingletonTimeouts.RESCHEDULED.toMillis() / (1 + SingletonTimeouts.RATE_ERROR);
        assertThat(dead).isLessThan(again);
    }

    @Test
    void aSingletonIsWithdrawnOnlyAfterItsLeaseHasExpired() {
        assertThat(SingletonTimeouts.WITHDRAWN).isBetween(SingletonTimeouts.STOPPED, SingletonTimeouts.RESCHEDULED);
        assertThat(SingletonTimeouts.KILLED).isBetween(SingletonTimeouts.STOPPED, SingletonTimeouts.DEAD);
    }
}
