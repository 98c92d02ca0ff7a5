package dev.covey.runtime.store;

import dev.covey.model.Epoch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Row changes that the store applies atomically, at one revision, if every condition holds. Each row may be changed
 * once.
 *
 * @param epoch a controller's fencing token, which must match the stored claim
 * @param requestId makes retries idempotent
 * @param actor for diagnostics, such as {@code admin:ada} or {@code controller:placement}
 * @param reason a short description for diagnostics
 */
public record StoreTransaction(
        List<CommitCondition> conditions,
        List<RowMutation> changes,
        @Nullable Epoch epoch,
        @Nullable RequestId requestId,
        String actor,
        String reason) {

    /** Maximum number of changes, and of conditions, in a transaction. */
    public static final int MAX_CHANGES = 2048;

    /** Maximum total size of the changed keys and values. */
    public static final int MAX_BYTES = 1536 * 1024;

    /** Copies the lists. */
    public StoreTransaction {
        conditions = List.copyOf(conditions);
        changes = List.copyOf(changes);
    }

    /** A transaction without epoch and request id. */
    public static StoreTransaction of(
            List<CommitCondition> conditions, List<RowMutation> changes, String actor, String reason) {
        return new StoreTransaction(conditions, changes, null, null, actor, reason);
    }

    /** Returns a copy fenced by the epoch. */
    public StoreTransaction under(Epoch newTerm) {
        return new StoreTransaction(conditions, changes, newTerm, requestId, actor, reason);
    }

    /** Returns a copy with the request id. */
    public StoreTransaction withId(RequestId id) {
        return new StoreTransaction(conditions, changes, epoch, id, actor, reason);
    }
}
