package dev.covey.runtime.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CoalescingTaskTest {
    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void aStepThatWakesItselfRunsOnceMore() {
        CoalescingTask[] self = new CoalescingTask[1];
        self[0] = new CoalescingTask(Runnable::run, () -> {
            if (runs.incrementAndGet() == 1) {
                self[0].wake();
            }
        });
        self[0].wake();

        assertThat(runs).hasValue(2);
    }

    @Test
    void aStepThatFailedRunsAgainWhenItIsWoken() {
        CoalescingTask failing = new CoalescingTask(Runnable::run, () -> {
            runs.incrementAndGet();
            throw new IllegalStateException("a fault");
        });
        failing.wake();
        failing.wake();

        assertThat(runs).hasValue(2);
    }
}
