package dev.covey.runtime.store;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Notifies listeners of changes in the local member's leadership state, in order and without
 * duplicates. Thread-safe.
 */
public final class Standings {

    private final Supplier<Standing> look;
    private final Executor executor;
    private final Set<Listener> listeners = ConcurrentHashMap.newKeySet();

    /**
     * Creates a notifier.
     *
     * @param look returns the current state quickly
     * @param executor runs the listeners, possibly on the calling thread
     */
    public Standings(Supplier<Standing> look, Executor executor) {
        this.look = look;
        this.executor = executor;
    }

    /** Signals that the state may have changed. Cheap; safe under any lock if the executor is. */
    public void changed() {
        listeners.forEach(listener -> listener.wakeup.wake());
    }

    /** See {@link Leadership#onChange}. */
    public Leadership.Registration onChange(Consumer<Standing> consumer) {
        Listener listener = new Listener(consumer);
        listeners.add(listener);
        listener.wakeup.wake();
        return () -> {
            listeners.remove(listener);
            listener.closed = true;
        };
    }

    private final class Listener {
        private final Consumer<Standing> consumer;
        private final Wakeup wakeup = new Wakeup(executor, this::tell);
        private @Nullable Standing told;
        private volatile boolean closed;

        Listener(Consumer<Standing> consumer) {
            this.consumer = consumer;
        }

        private void tell() {
            Standing now = look.get();
            if (!closed && !now.equals(told)) {
                told = now;
                consumer.accept(now);
            }
        }
    }
}
