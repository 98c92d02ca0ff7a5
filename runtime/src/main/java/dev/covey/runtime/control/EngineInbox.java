package dev.covey.runtime.control;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The bounded, thread-safe message queue of the controller engine. On overflow it drops watch events, requeue requests
 * and progress lines, and the engine resyncs all keys.
 */
final class EngineInbox {
    private static final int CAPACITY = 10_000;

    private final Runnable wake;
    private final ConcurrentLinkedQueue<EngineMessage> notes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger size = new AtomicInteger();
    private volatile boolean overflowed;

    EngineInbox(Runnable wake) {
        this.wake = wake;
    }

    void add(EngineMessage message) {
        if (size.get() >= CAPACITY && isDroppable(message)) {
            overflowed = true;
        } else {
            size.incrementAndGet();
            notes.add(message);
        }
        wake.run();
    }

    /** Commit and effect results must never be dropped; their number is bounded elsewhere. */
    private static boolean isDroppable(EngineMessage message) {
        return switch (message) {
            case EngineMessage.Watched _, EngineMessage.Requeued _ -> true;
            case EngineMessage.EffectReported(var _, var update) -> update instanceof EffectUpdate.Progress;
            case EngineMessage.Committed _ -> false;
        };
    }

    void wake() {
        wake.run();
    }

    boolean hasMore() {
        return size.get() > 0;
    }

    void drain(Consumer<EngineMessage> taker) {
        for (int left = size.get(); left > 0; left--) {
            EngineMessage message = notes.poll();
            if (message == null) {
                return;
            }
            size.decrementAndGet();
            taker.accept(message);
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
