package dev.covey.runtime.store;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies listeners of changes in the local member's leadership state, in order and without duplicates. Thread-safe.
 */
public final class LeadershipNotifier {

    private final Supplier<LeadershipState> currentState;
    private final Executor executor;
    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();

    /**
     * Creates a notifier.
     *
     * @param currentState returns the current state quickly
     * @param executor runs the listeners, possibly on the calling thread
     */
    public LeadershipNotifier(Supplier<LeadershipState> currentState, Executor executor) {
        this.currentState = currentState;
        this.executor = executor;
    }

    /** Signals that the state may have changed. Cheap; safe under any lock if the executor is. */
    public void changed() {
        listeners.forEach(listener -> listener.task.wake());
    }

    /** See {@link StoreLeadership#onChange}. */
    public StoreLeadership.Registration onChange(Consumer<LeadershipState> consumer) {
        Listener listener = new Listener(consumer);
        listeners.add(listener);
        listener.task.wake();
        return () -> {
            listeners.remove(listener);
            listener.closed = true;
        };
    }

    private final class Listener {
        private final Consumer<LeadershipState> consumer;
        private final CoalescingTask task = new CoalescingTask(executor, this::notifyIfChanged);
        private @Nullable LeadershipState lastNotified;
        private volatile boolean closed;

        Listener(Consumer<LeadershipState> consumer) {
            this.consumer = consumer;
        }

        private void notifyIfChanged() {
            LeadershipState now = currentState.get();
            if (!closed && !now.equals(lastNotified)) {
                lastNotified = now;
                consumer.accept(now);
            }
        }
    }
}
