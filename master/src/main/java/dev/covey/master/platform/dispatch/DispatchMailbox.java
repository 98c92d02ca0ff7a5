package dev.covey.master.platform.dispatch;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Queues work from other threads for the dispatcher's thread. Safe for use by many threads.
 *
 * <p>The senders keep the queue bounded: each agent has at most one message in it, and each kind of commit at most one
 * result. Only changes of the store are dropped, when their number exceeds a limit. The dispatcher then reads
 * everything from the store again.
 */
public final class DispatchMailbox {
    private static final int MAX_CHANGES = 10_000;

    private final Runnable wake;
    private final ConcurrentLinkedQueue<Runnable> posts = new ConcurrentLinkedQueue<>();
    private final AtomicInteger changes = new AtomicInteger();
    private volatile boolean overflowed;

    DispatchMailbox(Runnable wake) {
        this.wake = wake;
    }

    /** Queues a task for the next step. */
    public void post(Runnable what) {
        posts.add(what);
        wake.run();
    }

    /** Queues a store change, or drops it if the queue is full. */
    void postChange(Runnable what) {
        if (changes.get() >= MAX_CHANGES) {
            overflowed = true;
            wake.run();
            return;
        }
        changes.incrementAndGet();
        post(() -> {
            changes.decrementAndGet();
            what.run();
        });
    }

    /** Whether changes were dropped since this was last asked. */
    boolean overflowed() {
        if (!overflowed) {
            return false;
        }
        // Cleared only after it was read, so a later drop is seen by the next call.
        overflowed = false;
        return true;
    }

    boolean isEmpty() {
        return posts.isEmpty();
    }

    /** Runs what was posted before this call. */
    void drain() {
        for (int left = posts.size(); left > 0; left--) {
            Runnable next = posts.poll();
            if (next == null) {
                return;
            }
            next.run();
        }
    }
}
