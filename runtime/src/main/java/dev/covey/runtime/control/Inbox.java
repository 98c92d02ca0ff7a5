package dev.covey.runtime.control;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The bounded, thread-safe message queue of the controller engine. On overflow it drops watch
 * events, requeue requests and progress lines, and the engine resyncs all keys.
 */
final class Inbox {
    private static final int MOST = 10_000;

    private final Runnable wake;
    private final ConcurrentLinkedQueue<Note> notes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private volatile boolean overflowed;

    Inbox(Runnable wake) {
        this.wake = wake;
    }

    void add(Note note) {
        if (size.get() >= MOST && canBeMadeUp(note)) {
            overflowed = true;
        } else {
            size.incrementAndGet();
            notes.add(note);
        }
        wake.run();
    }

    /** Commit and effect results must never be dropped; their number is bounded elsewhere. */
    private static boolean canBeMadeUp(Note note) {
        return switch (note) {
            case Note.Watched _, Note.Nudged _ -> true;
            case Note.Heard(var _, var news) -> news instanceof News.Progress;
            case Note.Committed _ -> false;
        };
    }

    void wake() {
        wake.run();
    }

    boolean hasMore() {
        return size.get() > 0;
    }

    void drain(Consumer<Note> taker) {
        for (int left = size.get(); left > 0; left--) {
            Note note = notes.poll();
            if (note == null) {
                return;
            }
            size.decrementAndGet();
            taker.accept(note);
        }
    }

    /** Returns whether a message was dropped since the last call. */
    boolean overflowed() {
        if (!overflowed) {
            return false;
        }
        // Clear the flag only after reading it, so the next call notices later drops.
        overflowed = false;
        return true;
    }
}
