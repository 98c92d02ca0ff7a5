package dev.covey.master.cluster.membership;

import dev.covey.master.cluster.administrators.QuotaPeriod;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/**
 * A node's traffic in the current month of its quota, in the row {@code x/node-traffic/NODE}. Only nodes with a quota
 * have this row. The sums and the last reading are written together, so a new master counts nothing twice.
 *
 * @param counted the last reading that the sums include; absent before the first
 * @param resetsAt the end of the month, in cluster time
 */
@StoredAt(NodeTrafficMonth.PREFIX)
public record NodeTrafficMonth(
        long receivedBytes,
        long sentBytes,
        Optional<UplinkCounters> counted,
        Instant resetsAt,
        QuotaPeriod.Level level) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "x/node-traffic/";

    /** Returns the month of the node with this id; empty without a quota. */
    public static Optional<NodeTrafficMonth> of(StoreView view, String node) {
        return view.get(PREFIX + node).map(row -> row.decode(NodeTrafficMonth.class));
    }

    /** Returns whether the quota is used up. */
    public boolean exhausted() {
        return level == QuotaPeriod.Level.EXHAUSTED;
    }
}
