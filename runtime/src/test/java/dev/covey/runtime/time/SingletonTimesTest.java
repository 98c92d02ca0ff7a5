package dev.covey.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SingletonTimesTest {

    /** The worker's clock is as slow, and the master's as fast, as they may be. */
    @Test
    void aSingletonIsDeadBeforeItIsPlacedAnewWhateverTheClocks() {
        double dead = SingletonTimes.DEAD.toMillis() / (1 - SingletonTimes.RATE_ERROR);
        double again = SingletonTimes.PLACED_ANEW.toMillis() / (1 + SingletonTimes.RATE_ERROR);
        assertThat(dead).isLessThan(again);
    }

    @Test
    void itIsWithdrawnOnlyWhenItsTimeIsOverAnyway() {
        assertThat(SingletonTimes.WITHDRAWN)
                .isBetween(SingletonTimes.STOPPED, SingletonTimes.PLACED_ANEW);
        assertThat(SingletonTimes.KILLED).isBetween(SingletonTimes.STOPPED, SingletonTimes.DEAD);
    }
}
