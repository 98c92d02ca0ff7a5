package dev.covey.runtime.store;

import dev.covey.model.Epoch;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Row changes that the store applies atomically, at one revision, if every condition holds. Each row may be changed
 * once.
 *
 * @param epoch a controller's fencing token, which must match the stored claim
 * @param requests the ids that make retries idempotent, each with the subject that the store remembers for it. If there
 *     are several ids and the store already knows one of them, the transaction is refused as a conflict.
 * @param actor for diagnostics, such as {@code admin:ada} or {@code controller:placement}
 * @param reason a short description for diagnostics
 */
public record StoreTransaction(
        List<CommitCondition> conditions,
        List<RowMutation> changes,
        @Nullable Epoch epoch,
        Map<RequestId, String> requests,
        String actor,
        String reason) {

    /** Maximum number of changes, and of conditions, in a transaction. */
    public static final int MAX_CHANGES = 2048;

    /** Maximum total size of the changed keys and values. */
    public static final int MAX_BYTES = 1536 * 1024;

    /** Copies the collections. */
    public StoreTransaction {
        conditions = List.copyOf(conditions);
        changes = List.copyOf(changes);
        requests = Collections.unmodifiableMap(new LinkedHashMap<>(requests));
    }

    /** A transaction without epoch and request id. */
    public static StoreTransaction of(
            List<CommitCondition> conditions, List<RowMutation> changes, String actor, String reason) {
        return new StoreTransaction(conditions, changes, null, Map.of(), actor, reason);
    }

    /** Returns a copy fenced by the epoch. */
    public StoreTransaction under(Epoch leaderEpoch) {
        return new StoreTransaction(conditions, changes, leaderEpoch, requests, actor, reason);
    }

    /** Returns a copy with the request id. */
    public StoreTransaction withId(RequestId id) {
        return new StoreTransaction(conditions, changes, epoch, Map.of(id, ""), actor, reason);
    }
}
