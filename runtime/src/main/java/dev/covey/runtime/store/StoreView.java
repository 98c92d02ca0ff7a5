package dev.covey.runtime.store;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.RowCost;
import java.util.List;
import java.util.Optional;

/** A snapshot of the store's rows at one revision. Immutable, thread-safe and cheap to keep. */
public interface StoreView {

    /** Returns the revision of the last change. */
    long revision();

    /** Rises with every restore, forced recovery and promotion; from 1. */
    long incarnation();

    /** Returns one row. */
    Optional<StoreRow> get(String key);

    /** Returns the rows under a prefix, ordered by key. */
    List<StoreRow> list(String prefix);

    /**
     * Returns one page of the rows under a prefix, ordered by key.
     *
     * @param after the last key of the previous page; empty for the first page
     */
    default List<StoreRow> list(String prefix, String after, int limit) {
        Bytes from = Bytes.of(after.isEmpty() ? prefix : after + '\0');
        KeyRange range = new KeyRange(from, KeySpaceView.range(prefix).end());
        return keys().list(range, limit).stream().map(StoreRow::of).toList();
    }

    /** The ids of the resources of a kind, ordered. */
    default List<String> ids(Kind kind) {
        return list(Key.specPrefix(kind)).stream().map(StoreRow::id).toList();
    }

    /**
     * Returns a revision after which no resource of a kind was written, or {@link PendingChanges#REVISION}. Views of a
     * store that return the same committed revision have the same resources of that kind. It counts as reading them.
     */
    long lastChange(Kind kind);

    /** Returns the outcome of an earlier request with this id; empty if the id is new. */
    default Optional<CommitOutcome> outcomeOf(RequestId id) {
        return RequestLog.outcome(keys(), id);
    }

    /** Estimates the heap that all rows need, in constant time. */
    default long costBytes() {
        return keys().costBytes();
    }

    /** Returns by how much a change would raise {@link #costBytes}; negative if it frees memory. */
    default long growth(RowMutation change) {
        long before = get(change.key())
                .map(row -> RowCost.bytes(Bytes.of(row.key()), Bytes.wrap(row.value())))
                .orElse(0L);
        return change.costBytes() - before;
    }

    /** Evaluates a condition as a transaction at this revision would. */
    default boolean holds(CommitCondition condition) {
        return PreparedTransaction.compares(condition).stream().allMatch(keys()::holds);
    }

    /**
     * Returns the keys and their history.
     *
     * @throws IllegalStateException in a controller, whose reads must all become conditions
     */
    KeySpace keys();
}
