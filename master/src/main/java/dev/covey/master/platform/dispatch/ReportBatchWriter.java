package dev.covey.master.platform.dispatch;

import dev.covey.model.Epoch;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreTransaction;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.task.ExponentialBackoff;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes agents' reports to the store in batches, one transaction at a time. Only the latest content of each row is
 * written. A row is skipped if the store already has that content. For one thread.
 */
public final class ReportBatchWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ReportBatchWriter.class);
    private static final ExponentialBackoff AGAIN =
            new ExponentialBackoff(Duration.ofMillis(200), Duration.ofSeconds(10));
    private static final int MAX_CHANGES = 100;

    private final Epoch epoch;
    private final Store store;
    private final IdGenerator ids;
    private final DispatchMailbox mailbox;
    private final Map<String, RowMutation> rows = new LinkedHashMap<>();
    private final Map<String, Runnable> after = new LinkedHashMap<>();
    private boolean asking;
    private int failures;
    private long notBefore = Long.MIN_VALUE;

    ReportBatchWriter(Epoch epoch, Store store, IdGenerator ids, DispatchMailbox mailbox) {
        this.epoch = epoch;
        this.store = store;
        this.ids = ids;
        this.mailbox = mailbox;
    }

    /** Queues a row change, replacing any pending change of that row. */
    public void write(RowMutation mutation) {
        rows.put(mutation.key(), mutation);
    }

    /** Runs an action once all queued changes are committed. Replaces a pending action with the same key. */
    public void then(String key, Runnable what) {
        after.put(key, what);
    }

    /** Commits the queued changes. */
    void flush(long nanos) {
        if (asking || nanos < notBefore || (rows.isEmpty() && after.isEmpty())) {
            return;
        }
        StoreView view = store.view();
        rows.values().removeIf(mutation -> isSo(view, mutation));
        List<RowMutation> changes = rows.values().stream().limit(MAX_CHANGES).toList();
        boolean last = changes.size() == rows.size();
        Map<String, Runnable> callbacks = last ? new LinkedHashMap<>(after) : Map.of();
        changes.forEach(c -> rows.remove(c.key()));
        if (last) {
            after.clear();
        }
        if (changes.isEmpty()) {
            callbacks.values().forEach(Runnable::run);
        } else {
            commit(changes, callbacks, nanos);
        }
    }

    private static boolean isSo(StoreView view, RowMutation mutation) {
        return switch (mutation) {
            case RowMutation.Put put -> !put.changes(view);
            case RowMutation.Delete _ -> view.get(mutation.key()).isEmpty();
        };
    }

    private void commit(List<RowMutation> changes, Map<String, Runnable> callbacks, long nanos) {
        asking = true;
        String reason = changes.size() + " reports";
        store.commit(StoreTransaction.of(List.of(), changes, "dispatch", reason).under(epoch))
                .whenComplete((outcome, failure) -> mailbox.post(() -> ended(changes, callbacks, outcome, nanos)));
    }

    private void ended(
            List<RowMutation> changes, Map<String, Runnable> callbacks, @Nullable CommitOutcome outcome, long nanos) {
        asking = false;
        if (outcome instanceof CommitOutcome.Done) {
            failures = 0;
            callbacks.values().forEach(Runnable::run);
            return;
        }
        LOG.info("reports are not written yet: {}", outcome);
        notBefore = nanos + AGAIN.after(failures++, ids).toNanos();
        changes.forEach(c -> rows.putIfAbsent(c.key(), c));
        callbacks.forEach(after::putIfAbsent);
    }

    /** Returns the delay until the next commit; empty if none can be scheduled. */
    Optional<Duration> due(long nanos) {
        return asking || (rows.isEmpty() && after.isEmpty())
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(Math.max(0, notBefore - nanos)));
    }
}
