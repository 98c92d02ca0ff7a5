package dev.covey.runtime.store.memory;

import dev.covey.kv.KeyRange;
import dev.covey.runtime.store.Batch;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.Leadership;
import dev.covey.runtime.store.Outcome;
import dev.covey.runtime.store.Standing;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.Transaction;
import dev.covey.runtime.store.View;
import dev.covey.runtime.store.Watch;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The in-memory {@link Store} of one member of a {@link MemoryCluster}, for tests and simulations.
 * Thread-safe.
 */
public final class MemoryStore implements Store, Leadership {

    private final MemoryCluster cluster;
    private final Replica replica;

    MemoryStore(MemoryCluster cluster, Replica replica) {
        this.cluster = cluster;
        this.replica = replica;
    }

    /** A store of one member named {@code node-1} that leads already and commits at once. */
    public static MemoryStore single() {
        return single("node-1");
    }

    /** A store of one member that leads already and commits at once. */
    public static MemoryStore single(String node) {
        MemoryCluster cluster = new MemoryCluster(List.of(node), Runnable::run);
        cluster.elect(node);
        return cluster.store(node);
    }

    /** Returns this member's cluster, for injecting faults. */
    public MemoryCluster cluster() {
        return cluster;
    }

    @Override
    public View view() {
        return new KeySpaceView(replica.keys);
    }

    @Override
    public CompletionStage<View> confirmedView() {
        return cluster.confirmed(replica).thenApply(nothing -> view());
    }

    @Override
    public CompletionStage<Outcome> commit(Transaction transaction) {
        return cluster.propose(replica, transaction);
    }

    @Override
    public Watch watch(KeyRange keys, long after, Consumer<Batch> consumer) {
        return replica.watches.open(keys, after, consumer);
    }

    @Override
    public Leadership leadership() {
        return this;
    }

    @Override
    public Standing standing() {
        return replica.standing();
    }

    @Override
    public Registration onChange(Consumer<Standing> consumer) {
        return replica.standings.onChange(consumer);
    }

    @Override
    public CompletionStage<Void> confirm() {
        return cluster.confirmedLeader(replica);
    }
}
