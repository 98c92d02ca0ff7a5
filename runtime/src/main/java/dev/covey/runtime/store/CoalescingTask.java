package dev.covey.runtime.store;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a task serially on an executor, coalescing wake-ups that arrive during a run into one more run. Wake-ups are
 * never lost, and runs never nest. Thread-safe.
 */
public final class CoalescingTask {

    private static final Logger LOG = LoggerFactory.getLogger(CoalescingTask.class);

    private final Executor executor;
    private final Runnable step;
    private final AtomicInteger pending = new AtomicInteger();

    /** Creates a task that runs {@code step} on the executor. */
    public CoalescingTask(Executor executor, Runnable step) {
        this.executor = executor;
        this.step = step;
    }

    /** Schedules the step, after the current run if there is one. */
    public void wake() {
        if (pending.getAndIncrement() == 0) {
            executor.execute(this::run);
        }
    }

    /** Runs an action inline, excluding the step meanwhile. Returns false instead if the step is running. */
    boolean unlessRunning(Runnable action) {
        if (!pending.compareAndSet(0, 1)) {
            return false;
        }
        action.run();
        if (pending.decrementAndGet() > 0) {
            executor.execute(this::run);
        }
        return true;
    }

    private void run() {
        int seen;
        do {
            seen = pending.get();
            ran();
        } while (pending.addAndGet(-seen) != 0);
    }

    /** Runs the step and logs failures, so that later wake-ups still work. */
    private void ran() {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.error("a step failed", e);
        }
    }
}
