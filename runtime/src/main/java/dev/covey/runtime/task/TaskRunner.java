package dev.covey.runtime.task;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs background tasks and timers on virtual threads, and logs their failures. Closing interrupts running tasks and
 * drops later ones. Thread-safe.
 */
public final class TaskRunner implements Executor, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TaskRunner.class);

    private final ExecutorService threads;
    private final ExecutorService heavy;
    private final ScheduledThreadPoolExecutor timer;

    /** Creates a runner whose thread names start with {@code name}. */
    public TaskRunner(String name) {
        this.threads = Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name(name + "-", 0).factory());
        this.heavy = Executors.newThreadPerTaskExecutor(
                Thread.ofPlatform().daemon().name(name + "-heavy-", 0).factory());
        this.timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name(name + "-timer").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Runs a task on a virtual thread of its own. */
    @Override
    public void execute(Runnable task) {
        on(threads, task);
    }

    /** Runs a long task on a platform thread. Virtual threads are not preempted, so there it would delay other work. */
    public void executeHeavy(Runnable task) {
        on(heavy, task);
    }

    /** Like {@link #execute}, but after closing it runs the task here, so that no caller hangs. */
    public void deliver(Runnable result) {
        try {
            threads.execute(() -> guarded(result));
        } catch (RejectedExecutionException e) {
            guarded(result);
        }
    }

    private static void on(Executor threads, Runnable task) {
        try {
            threads.execute(() -> guarded(task));
        } catch (RejectedExecutionException e) {
            LOG.debug("dropped a task: closing");
        }
    }

    /** Runs a task on a virtual thread once a delay has passed. */
    public Cancel after(Duration delay, Runnable task) {
        try {
            var future = timer.schedule(() -> execute(task), delay.toNanos(), TimeUnit.NANOSECONDS);
            return () -> future.cancel(false);
        } catch (RejectedExecutionException e) {
            return () -> {};
        }
    }

    /** Runs a task now and then repeatedly with a fixed delay, until cancelled. */
    public Cancel every(Duration delay, Runnable task) {
        Repeat repeat = new Repeat(delay, task);
        execute(repeat);
        return repeat;
    }

    /** Returns a timer that, once started, repeats a task with a fixed delay until the task returns false. */
    public OnDemandTimer whileNeeded(Duration delay, BooleanSupplier task) {
        return new OnDemandTimer(this, delay, task);
    }

    /** Sleeps; returns early with the interrupt flag set if interrupted. */
    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
        threads.shutdownNow();
        heavy.shutdownNow();
    }

    private static void guarded(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            LOG.error("a task failed", e);
        }
    }

    /** An idempotent handle for cancelling a scheduled task. */
    @FunctionalInterface
    public interface Cancel {
        /** Cancels the task. */
        void cancel();
    }

    private final class Repeat implements Runnable, Cancel {
        private final Duration delay;
        private final Runnable task;
        private volatile boolean cancelled;

        Repeat(Duration delay, Runnable task) {
            this.delay = delay;
            this.task = task;
        }

        @Override
        public void run() {
            if (!cancelled) {
                guarded(task);
                after(delay, this);
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }
}
