package dev.covey.simulation.time;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs blocking code that pauses in virtual time. Each task has a real thread, but the simulation waits while a task
 * runs, so only one thread is active at a time. A task must not take a lock that the simulation's thread holds.
 */
public final class SimulatedThreads {

    private final Executor threads;
    private final Semaphore yielded = new Semaphore(0);
    private @Nullable Task current;

    private record Task(Semaphore turn, BiConsumer<Duration, Runnable> later) {}

    /** Takes its real threads from that executor. */
    public SimulatedThreads(Executor threads) {
        this.threads = threads;
    }

    /** Runs the work until it ends or pauses. After a pause it continues through {@code later}. */
    public void run(Runnable work, BiConsumer<Duration, Runnable> later) {
        current = new Task(new Semaphore(0), later);
        threads.execute(() -> {
            try {
                work.run();
            } finally {
                yielded.release();
            }
        });
        yielded.acquireUninterruptibly();
    }

    /** Lets virtual time pass. Only the running task may call this. */
    public void pause(Duration time) {
        Task task = Objects.requireNonNull(current);
        task.later().accept(time, () -> resume(task));
        yielded.release();
        try {
            task.turn().acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void resume(Task task) {
        current = task;
        task.turn().release();
        yielded.acquireUninterruptibly();
    }
}
