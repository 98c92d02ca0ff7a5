package dev.covey.simulation.console;

import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.store.memory.MemoryStore;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** A master's store for the threads of the API. A commit takes no virtual time. Thread-safe. */
final class ServedStore implements Store {

    private final MemoryStore store;
    private final Object lock;
    private final List<Consumer<WatchBatch>> watchers = new CopyOnWriteArrayList<>();

    ServedStore(MemoryStore store, Object lock) {
        this.store = store;
        this.lock = lock;
    }

    /** Makes the event streams look at the clock: they wait in real time, but send metrics by virtual time. */
    void wakeWatchers() {
        WatchBatch nothing = new WatchBatch.Changes(new KeySpaceCommit(view().revision(), List.of()));
        watchers.forEach(watcher -> watcher.accept(nothing));
    }

    @Override
    public StoreView view() {
        return store.view();
    }

    @Override
    public CompletionStage<StoreView> confirmedView() {
        return store.confirmedView();
    }

    @Override
    public CompletionStage<CommitOutcome> commit(StoreTransaction transaction) {
        // The simulation's watchers run on the thread that commits.
        synchronized (lock) {
            return store.commit(transaction);
        }
    }

    @Override
    public StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
        StoreWatch watch;
        synchronized (lock) {
            watch = store.watch(keys, after, consumer);
            watchers.add(consumer);
        }
        return new StoreWatch() {
            @Override
            public void requestBookmark() {
                watch.requestBookmark();
            }

            @Override
            public void close() {
                watchers.remove(consumer);
                watch.close();
            }
        };
    }

    @Override
    public StoreLeadership leadership() {
        return store;
    }
}
