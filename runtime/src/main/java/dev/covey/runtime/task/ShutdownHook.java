package dev.covey.runtime.task;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Supports graceful shutdown: when the JVM starts to exit, it releases a waiting thread and delays the exit until
 * {@link #done()} or a timeout. Thread-safe.
 */
public final class ShutdownHook {

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile Duration extension = Duration.ZERO;

    /** Registers the shutdown hook, which waits for at most {@code bound}. */
    public ShutdownHook(Duration bound) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(bound)));
    }

    /** Runs a short action when the JVM starts to exit. */
    public static void onExit(Runnable action) {
        Runtime.getRuntime().addShutdownHook(new Thread(action));
    }

    private void end(Duration bound) {
        requested.countDown();
        try {
            if (!done.await(bound.toMillis(), TimeUnit.MILLISECONDS)) {
                boolean _ = done.await(extension.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a latch that opens when shutdown is requested. */
    public CountDownLatch requested() {
        return requested;
    }

    /** Lengthens the timeout, if it has not passed yet. */
    public void extend(Duration more) {
        extension = more;
    }

    /** Signals that cleanup has finished. */
    public void done() {
        done.countDown();
    }
}
