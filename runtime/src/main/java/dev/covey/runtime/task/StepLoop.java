package dev.covey.runtime.task;

import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives a state machine on a dedicated thread: runs a step, then sleeps until the next is due or it is woken. A failed
 * step is logged and retried after a pause.
 *
 * <p>It uses a platform thread because virtual threads are not preempted: two busy loops would starve all requests on a
 * two-core machine.
 */
public final class StepLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StepLoop.class);
    private static final Duration AFTER_FAULT = Duration.ofSeconds(1);

    private final Step step;
    private final Clock clock;
    private final Thread thread;
    private volatile boolean stopped;
    private volatile boolean woken;

    /** A state machine that the loop advances one step at a time. */
    @FunctionalInterface
    public interface Step {
        /** Does the work that is due and returns how long to sleep. {@code now} is monotonic nanoseconds. */
        Duration step(long now);
    }

    /** Creates the loop; call {@link #start()} to run it. */
    public StepLoop(String name, Step step, Clock clock) {
        this.step = step;
        this.clock = clock;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
    }

    /** Starts the thread. Call it only once. */
    public StepLoop start() {
        thread.start();
        return this;
    }

    /** Requests a step as soon as possible. Cheap and thread-safe, even within a step. */
    public void wake() {
        woken = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!stopped) {
            woken = false;
            Duration sleep = stepped();
            if (!woken && !stopped && sleep.isPositive()) {
                LockSupport.parkNanos(sleep.toNanos());
            }
        }
    }

    private Duration stepped() {
        try {
            return step.step(clock.nanos());
        } catch (RuntimeException | Error e) {
            LOG.error("a step of {} failed", thread.getName(), e);
            return AFTER_FAULT;
        }
    }

    /** Stops after the current step, without waiting for it. */
    public void stop() {
        stopped = true;
        LockSupport.unpark(thread);
    }

    /** Stops after the current step, and waits up to five seconds for it. */
    @Override
    public void close() {
        stop();
        try {
            if (!thread.equals(Thread.currentThread()) && thread.getState() != Thread.State.NEW) {
                thread.join(Duration.ofSeconds(5));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
