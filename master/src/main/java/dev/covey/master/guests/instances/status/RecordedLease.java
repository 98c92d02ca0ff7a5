package dev.covey.master.guests.instances.status;

import dev.covey.model.StoredAt;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;

/**
 * The longest lease that a worker can hold for its singletons, in the row {@code o/lease/NODE}. A master writes the row
 * before it grants a longer lease, so every later master knows how long to wait before it starts a singleton elsewhere.
 * A worker without a row has the default lease.
 */
@StoredAt(RecordedLease.PREFIX)
record RecordedLease(long millis) {

    /** The prefix of all these rows. */
    static final String PREFIX = "o/lease/";

    /** Returns a worker's recorded lease. */
    static RecordedLease of(StoreView view, String node) {
        return view.get(PREFIX + node)
                .map(row -> row.decode(RecordedLease.class))
                .orElse(new RecordedLease(FailoverSettings.DEFAULT.singletonLeaseMillis()));
    }

    /** Returns when the worker's singletons stop, and when they may start elsewhere. */
    SingletonTimeouts timeouts() {
        return new SingletonTimeouts(Duration.ofMillis(millis));
    }

    /** Returns the change that records it for a worker. */
    RowMutation write(String node) {
        return millis == FailoverSettings.DEFAULT.singletonLeaseMillis()
                ? new RowMutation.Delete(PREFIX + node)
                : new RowMutation.Put(PREFIX + node, this);
    }
}
