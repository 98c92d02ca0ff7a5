package dev.covey.master.vpn.probes;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;

/** What probes say about an inbound. Dispatch stores it in the row {@code o/probe/ID}; a healthy inbound has no row. */
public enum ProbeVerdict {
    /** Nothing speaks against it. */
    HEALTHY,
    /** Probes fail, but too few credible witnesses agree. */
    SUSPECT,
    /** Its own worker does not report, but others get through. */
    SERVING_SILENTLY,
    /** Several credible witnesses cannot get through. */
    UNREACHABLE,
    /** Nobody gets through, and its worker cannot reach the masquerade site. */
    MASQUERADE_DOWN;

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/probe/";

    @StoredAt(PREFIX)
    private record Row(ProbeVerdict verdict) {}

    /** The stored verdict on an inbound. */
    public static ProbeVerdict of(StoreView view, String inbound) {
        return view.get(PREFIX + inbound)
                .map(row -> row.decode(Row.class).verdict())
                .orElse(HEALTHY);
    }

    /** The change that stores it. */
    public RowMutation change(String inbound) {
        return this == HEALTHY
                ? new RowMutation.Delete(PREFIX + inbound)
                : new RowMutation.Put(PREFIX + inbound, new Row(this));
    }

    /** Whether it takes the inbound out of subscriptions. */
    public boolean withdraws() {
        return this == UNREACHABLE || this == MASQUERADE_DOWN;
    }
}
