package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reads, writes and watches the cluster's replicated database through the local member. Thread-safe and non-blocking.
 *
 * <p>A write is acknowledged only after a majority has it on disk. Confirmed views and writes are strictly
 * serializable. A plain {@link #view()} may be stale but never shows uncommitted data.
 */
public interface Store {

    /** Returns a snapshot of what this member has applied. */
    StoreView view();

    /**
     * Returns a view with every write acknowledged before this call. Works on any member that can reach the leader, and
     * fails with {@link UnavailableException} if leadership cannot be confirmed.
     */
    CompletionStage<StoreView> confirmedView();

    /**
     * Applies the changes atomically if all conditions hold. Works only on the active master. Once the transaction is
     * committed or rejected, {@link #view()} is at least as new as that decision.
     */
    CompletionStage<CommitOutcome> commit(StoreTransaction transaction);

    /**
     * Delivers every later commit that touches a range, in order, each once and whole, one call at a time. After
     * {@link WatchBatch.CutOff} or {@link WatchBatch.Compacted} nothing more comes: list again and watch from there.
     * The consumer must not block for long; where it runs is the store's choice.
     *
     * @param after the last revision the caller has seen; 0 for all there is
     * @throws dev.covey.model.ProblemException if this member has too many watches already
     */
    StoreWatch watch(KeyRange keys, long after, Consumer<WatchBatch> consumer);

    /** Watches the rows under a prefix. */
    default StoreWatch watch(long after, String prefix, Consumer<WatchBatch> consumer) {
        return watch(KeySpaceView.range(prefix), after, consumer);
    }

    /**
     * Reads a range of {@link dev.covey.runtime.keyspace.DiskRows} in order, as they were at a recent view. Unlike the
     * other methods it blocks, also while the stream is consumed. It needs no quorum, and leaves out forged and damaged
     * rows. The default is for a store that has no disk.
     *
     * @throws dev.covey.model.ProblemException from the stream, if the local database is down or the view is too old
     */
    default Stream<KeyValue> readDisk(StoreView at, KeyRange range) {
        return at.keys().list(range).stream();
    }

    /** Returns this member's view of leadership. */
    StoreLeadership leadership();
}
