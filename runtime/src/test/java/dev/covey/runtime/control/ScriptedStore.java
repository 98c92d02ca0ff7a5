package dev.covey.runtime.control;

import dev.covey.model.Epoch;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.LeadershipState;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreLeadership;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A store in one map whose answers a test writes: each planned fate replaces the true outcome of the next commit. For
 * one thread.
 */
public final class ScriptedStore implements Store, StoreLeadership {
    /** What becomes of a commit. */
    public enum ScriptedOutcome {
        DONE,
        APPLIED_BUT_UNKNOWN,
        LOST_AND_UNKNOWN,
        NOT_LEADER,
        HELD
    }

    private KeySpace keys = KeySpace.EMPTY;
    private final List<Consumer<WatchBatch>> watchers = new ArrayList<>();
    private final Deque<ScriptedOutcome> fates = new ArrayDeque<>();
    private final Deque<Runnable> held = new ArrayDeque<>();

    private Epoch claimed;

    /** All transactions that were given to it. */
    public final List<StoreTransaction> transactions = new ArrayList<>();

    /** A store whose claim is for this epoch. */
    public ScriptedStore(Epoch claimed) {
        this.claimed = claimed;
    }

    /** Another member takes over. */
    public void claim(Epoch epoch) {
        claimed = epoch;
    }

    /** Plans the fate of commits to come. */
    public void nextOutcomes(ScriptedOutcome... next) {
        fates.addAll(List.of(next));
    }

    /** Lets held commits go on. */
    public void release() {
        while (!held.isEmpty()) {
            held.removeFirst().run();
        }
    }

    /** Puts a row as somebody else would. */
    public void put(String key, String value) {
        apply(List.of(new RowMutation.Put(key, Bytes.of(value).toArray())));
    }

    /** Deletes a row as somebody else would. */
    public void delete(String key) {
        apply(List.of(new RowMutation.Delete(key)));
    }

    /** The text of a row, empty if absent. */
    public String text(String key) {
        return view().get(key).map(r -> Bytes.wrap(r.value()).utf8()).orElse("");
    }

    /** Tells every watcher the same. */
    public void notifyWatchers(WatchBatch batch) {
        List.copyOf(watchers).forEach(w -> w.accept(batch));
    }

    @Override
    public CompletionStage<CommitOutcome> commit(StoreTransaction transaction) {
        transactions.add(transaction);
        ScriptedOutcome nextOutcomes = fates.isEmpty() ? ScriptedOutcome.DONE : fates.removeFirst();
        CompletableFuture<CommitOutcome> end = new CompletableFuture<>();
        switch (nextOutcomes) {
            case DONE -> end.complete(evaluate(transaction));
            case APPLIED_BUT_UNKNOWN -> {
                evaluate(transaction);
                end.complete(new CommitOutcome.Unknown());
            }
            case LOST_AND_UNKNOWN -> end.complete(new CommitOutcome.Unknown());
            case NOT_LEADER -> end.complete(new CommitOutcome.NotLeader(Optional.empty()));
            case HELD -> held.add(() -> end.complete(evaluate(transaction)));
        }
        return end;
    }

    private CommitOutcome evaluate(StoreTransaction transaction) {
        if (transaction.epoch() != null && !claimed.equals(transaction.epoch())) {
            return new CommitOutcome.Refused(new StoreRefusal.StaleEpoch(Optional.of(claimed)));
        }
        Optional<CommitCondition> failed =
                transaction.conditions().stream().filter(c -> !view().holds(c)).findFirst();
        if (failed.isPresent()) {
            return new CommitOutcome.Refused(new StoreRefusal.Conflict(failed));
        }
        apply(transaction.changes());
        return new CommitOutcome.Done(keys.revision(), false);
    }

    private void apply(List<RowMutation> changes) {
        keys = keys.apply(PreparedTransaction.writes(keys, changes));
        keys.commitsAfter(keys.revision() - 1, KeyRange.all(), 1)
                .forEach(commit -> notifyWatchers(new WatchBatch.Changes(commit)));
    }

    @Override
    public StoreView view() {
        return new KeySpaceView(keys);
    }

    @Override
    public CompletionStage<StoreView> confirmedView() {
        return CompletableFuture.completedStage(view());
    }

    @Override
    public StoreWatch watch(KeyRange range, long after, Consumer<WatchBatch> consumer) {
        watchers.add(consumer);
        return new StoreWatch() {
            @Override
            public void requestBookmark() {
                consumer.accept(new WatchBatch.Bookmark(keys.revision()));
            }

            @Override
            public void close() {
                watchers.remove(consumer);
            }
        };
    }

    @Override
    public StoreLeadership leadership() {
        return this;
    }

    @Override
    public LeadershipState leadershipState() {
        return new LeadershipState(LeadershipState.Role.LEADER, Optional.of(claimed), Optional.empty());
    }

    @Override
    public Registration onChange(Consumer<LeadershipState> consumer) {
        consumer.accept(leadershipState());
        return () -> {};
    }

    @Override
    public CompletionStage<Void> confirm() {
        return CompletableFuture.completedStage(null);
    }
}
