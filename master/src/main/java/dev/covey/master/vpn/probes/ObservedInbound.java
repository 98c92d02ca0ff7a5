package dev.covey.master.vpn.probes;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * What a worker last reported of one inbound, in the row {@code o/inbound/ID}.
 *
 * @param generation the generation of the specification it is about
 * @param active whether it serves
 * @param why the reason in one sentence, if the inbound does not serve
 */
@StoredAt(ObservedInbound.PREFIX)
public record ObservedInbound(String node, long generation, boolean active, String why) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "o/inbound/";

    /** The key of an inbound's row. */
    public static String row(String inbound) {
        return PREFIX + inbound;
    }

    /** The last report of an inbound. */
    public static Optional<ObservedInbound> of(StoreView view, String inbound) {
        return view.get(row(inbound)).map(ObservedInbound::read);
    }

    private static ObservedInbound read(StoreRow row) {
        return row.decode(ObservedInbound.class);
    }

    /** The change that writes it. */
    public RowMutation put(String inbound) {
        return new RowMutation.Put(row(inbound), this);
    }
}
