package dev.covey.runtime.task;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs an action when a time has passed, unless it is closed first. It needs no thread of its own. Thread-safe. */
public final class Deadline implements AutoCloseable {

    private final CompletableFuture<Boolean> passed = new CompletableFuture<>();

    /** Starts the time. The action must not block. */
    public Deadline(Duration limit, Runnable action) {
        var _ = passed.completeOnTimeout(true, limit.toNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(late -> {
                    if (late) {
                        action.run();
                    }
                });
    }

    /** Returns whether the time ran out before it was closed. */
    public boolean hasPassed() {
        return passed.getNow(false);
    }

    @Override
    public void close() {
        passed.complete(false);
    }
}
