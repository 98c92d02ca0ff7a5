package dev.covey.master.cluster.membership;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The last traffic batch counted for a node, in the row {@code u/NODE}. It is written in the same transaction as the
 * counters, so each batch counts exactly once.
 *
 * @param coreEpoch the VPN core run that produced the batch; empty before the first
 * @param seq the batch's sequence number
 * @param bytes total bytes counted on the node
 * @param earlier the last counted batch of each earlier core epoch, newest first
 * @param countedAt when the batch was counted, in cluster time
 */
@StoredAt(UsageMark.PREFIX)
public record UsageMark(String coreEpoch, long seq, long bytes, List<Last> earlier, Optional<Instant> countedAt) {
    /** The prefix of all marks. */
    public static final String PREFIX = "u/";

    /** Nothing counted yet. */
    public static final UsageMark NONE = new UsageMark("", 0, 0, List.of(), Optional.empty());

    private static final int MAX_EARLIER = 8;

    /** The last counted batch of a core epoch. */
    public record Last(String coreEpoch, long seq) {}

    /** Keeps the newest earlier epochs. */
    public UsageMark {
        earlier = List.copyOf(earlier.subList(0, Math.min(earlier.size(), MAX_EARLIER)));
    }

    /** The key of a node's row. */
    public static String row(String node) {
        return PREFIX + node;
    }

    /** The mark of a node. */
    public static UsageMark of(StoreView view, String node) {
        return view.get(row(node)).map(UsageMark::read).orElse(NONE);
    }

    /** Reads a row. */
    public static UsageMark read(StoreRow row) {
        return row.decode(UsageMark.class);
    }

    /** Whether a batch is counted already. */
    public boolean covers(String epoch, long batch) {
        if (epoch.equals(coreEpoch)) {
            return batch <= seq;
        }
        return earlier.stream().anyMatch(l -> l.coreEpoch().equals(epoch));
    }

    /** Returns whether a batch directly follows this mark, without a gap. */
    public boolean precedes(String epoch, long batch) {
        return batch == (epoch.equals(coreEpoch) ? seq + 1 : 1);
    }

    /** Returns the mark after counting a new batch. */
    public UsageMark with(String epoch, long batch, long more, Instant now) {
        if (epoch.equals(coreEpoch)) {
            return new UsageMark(epoch, batch, bytes + more, earlier, Optional.of(now));
        }
        List<Last> before = new ArrayList<>();
        if (!coreEpoch.isEmpty()) {
            before.add(new Last(coreEpoch, seq));
        }
        before.addAll(earlier);
        return new UsageMark(epoch, batch, bytes + more, before, Optional.of(now));
    }

    /** Every core epoch it knows, newest first. */
    public List<Last> all() {
        List<Last> all = new ArrayList<>();
        if (!coreEpoch.isEmpty()) {
            all.add(new Last(coreEpoch, seq));
        }
        all.addAll(earlier);
        return all;
    }

    /** The change that writes it. */
    public RowMutation put(String node) {
        return new RowMutation.Put(row(node), this);
    }
}
