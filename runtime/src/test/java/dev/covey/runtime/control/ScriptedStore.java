package dev.covey.runtime.control;

import dev.covey.kv.Bytes;
import dev.covey.kv.KeyRange;
import dev.covey.kv.KeySpace;
import dev.covey.model.Epoch;
import dev.covey.runtime.store.Batch;
import dev.covey.runtime.store.Change;
import dev.covey.runtime.store.Condition;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.Leadership;
import dev.covey.runtime.store.Outcome;
import dev.covey.runtime.store.PreparedTransaction;
import dev.covey.runtime.store.Standing;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRefusal;
import dev.covey.runtime.store.Transaction;
import dev.covey.runtime.store.View;
import dev.covey.runtime.store.Watch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A store in one map whose answers a test writes: each planned fate replaces the true outcome of
 * the next commit. For one thread.
 */
public final class ScriptedStore implements Store, Leadership {
    /** What becomes of a commit. */
    public enum Fate {
        DONE,
        APPLIED_BUT_UNKNOWN,
        LOST_AND_UNKNOWN,
        NOT_LEADER,
        HELD
    }

    private KeySpace keys = KeySpace.EMPTY;
    private final List<Consumer<Batch>> watchers = new ArrayList<>();
    private final Deque<Fate> fates = new ArrayDeque<>();
    private final Deque<Runnable> held = new ArrayDeque<>();

    private Epoch claimed;

    /** All transactions that were given to it. */
    public final List<Transaction> transactions = new ArrayList<>();

    /** A store whose claim is for this epoch. */
    public ScriptedStore(Epoch claimed) {
        this.claimed = claimed;
    }

    /** Another member takes over. */
    public void claim(Epoch epoch) {
        claimed = epoch;
    }

    /** Plans the fate of commits to come. */
    public void fate(Fate... next) {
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
        apply(List.of(new Change.Put(key, Bytes.of(value).toArray())));
    }

    /** Deletes a row as somebody else would. */
    public void delete(String key) {
        apply(List.of(new Change.Delete(key)));
    }

    /** The text of a row, empty if absent. */
    public String text(String key) {
        return view().get(key).map(r -> Bytes.wrap(r.value()).utf8()).orElse("");
    }

    /** Tells every watcher the same. */
    public void tellWatchers(Batch batch) {
        List.copyOf(watchers).forEach(w -> w.accept(batch));
    }

    @Override
    public CompletionStage<Outcome> commit(Transaction transaction) {
        transactions.add(transaction);
        Fate fate = fates.isEmpty() ? Fate.DONE : fates.removeFirst();
        CompletableFuture<Outcome> end = new CompletableFuture<>();
        switch (fate) {
            case DONE -> end.complete(judge(transaction));
            case APPLIED_BUT_UNKNOWN -> {
                judge(transaction);
                end.complete(new Outcome.Unknown(Optional.empty()));
            }
            case LOST_AND_UNKNOWN -> end.complete(new Outcome.Unknown(Optional.empty()));
            case NOT_LEADER -> end.complete(new Outcome.NotLeader(Optional.empty()));
            case HELD -> held.add(() -> end.complete(judge(transaction)));
        }
        return end;
    }

    private Outcome judge(Transaction transaction) {
        if (transaction.epoch() != null && !claimed.equals(transaction.epoch())) {
            return new Outcome.Refused(new StoreRefusal.StaleEpoch(Optional.of(claimed)));
        }
        Optional<Condition> failed =
                transaction.conditions().stream().filter(c -> !view().holds(c)).findFirst();
        if (failed.isPresent()) {
            return new Outcome.Refused(new StoreRefusal.Conflict(failed));
        }
        apply(transaction.changes());
        return new Outcome.Done(keys.revision(), false);
    }

    private void apply(List<Change> changes) {
        keys = keys.apply(PreparedTransaction.writes(changes));
        keys.commitsAfter(keys.revision() - 1, KeyRange.all(), 1)
                .forEach(commit -> tellWatchers(new Batch.Changes(commit)));
    }

    @Override
    public View view() {
        return new KeySpaceView(keys);
    }

    @Override
    public CompletionStage<View> confirmedView() {
        return CompletableFuture.completedStage(view());
    }

    @Override
    public Watch watch(KeyRange range, long after, Consumer<Batch> consumer) {
        watchers.add(consumer);
        return new Watch() {
            @Override
            public void requestBookmark() {
                consumer.accept(new Batch.Bookmark(keys.revision()));
            }

            @Override
            public void close() {
                watchers.remove(consumer);
            }
        };
    }

    @Override
    public Leadership leadership() {
        return this;
    }

    @Override
    public Standing standing() {
        return new Standing(Standing.Role.LEADER, Optional.of(claimed), Optional.empty());
    }

    @Override
    public Registration onChange(Consumer<Standing> consumer) {
        consumer.accept(standing());
        return () -> {};
    }

    @Override
    public CompletionStage<Void> confirm() {
        return CompletableFuture.completedStage(null);
    }
}
