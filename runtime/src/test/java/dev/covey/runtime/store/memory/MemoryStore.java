package dev.covey.runtime.store.memory;

import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The in-memory {@link Store} of one member of a {@link MemoryCluster}, for tests and simulations. Thread-safe. */
public final class MemoryStore implements Store, StoreLeadership {

    private final MemoryCluster cluster;
    private final MemoryReplica replica;

    MemoryStore(MemoryCluster cluster, MemoryReplica replica) {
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
    public StoreView view() {
        return new KeySpaceView(replica.keys);
    }

    @Override
    public CompletionStage<StoreView> confirmedView() {
        return cluster.confirmed(replica).thenApply(nothing -> view());
    }

    @Override
    public CompletionStage<CommitOutcome> commit(StoreTransaction transaction) {
        return cluster.propose(replica, transaction);
    }

    @Override
    public StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer) {
        return replica.watches.open(keys, after, consumer);
    }

    @Override
    public StoreLeadership leadership() {
        return this;
    }

    @Override
    public LeadershipState leadershipState() {
        return replica.standing();
    }

    @Override
    public Registration onChange(Consumer<LeadershipState> consumer) {
        return replica.standings.onChange(consumer);
    }

    @Override
    public CompletionStage<Void> confirm() {
        return cluster.confirmedLeader(replica);
    }
}
