package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.KeyValue;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Changes the {@link dev.covey.runtime.keyspace.DiskRows} of a history, on the active master. Blocks, and throws
 * {@link UnavailableException} unless the change is known to be done.
 *
 * @param prefix the rows that no other master may have changed meanwhile
 */
public record DiskRowWriter(Store store, String prefix) {
    /** Commits changes that were computed from the rows at a view. */
    public void commit(StoreView basis, List<RowMutation> changes) {
        var unchanged = new CommitCondition.PrefixUnchanged(prefix, basis.revision());
        CommitOutcome outcome = store.commit(StoreTransaction.of(List.of(unchanged), changes, "history", prefix))
                .toCompletableFuture()
                .join();
        if (!(outcome instanceof CommitOutcome.Done)) {
            throw new UnavailableException(outcome.toString());
        }
    }

    /** Deletes rows, in as many transactions as that takes. */
    public void delete(Stream<KeyValue> rows) {
        rows.<RowMutation>map(row -> new RowMutation.Delete(row.key().utf8()))
                .gather(Gatherers.windowFixed(StoreTransaction.MAX_CHANGES))
                .forEach(changes -> commit(store.view(), changes));
    }
}
