package dev.covey.master.cluster.membership.quorum;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/**
 * The stored record of the membership change in progress.
 *
 * @param description describes the change
 * @param epoch the epoch in which the change was last started
 * @param attempt the number of the attempt, starting at 1
 * @param retryAt cluster time; absent while the attempt is under way
 * @param error why the last attempt failed; empty if none has
 */
@StoredAt(PendingQuorumChange.ROW)
record PendingQuorumChange(String description, String epoch, int attempt, Optional<Instant> retryAt, String error) {
    static final String ROW = "e/quorum";

    static Optional<PendingQuorumChange> of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(PendingQuorumChange.class));
    }
}
