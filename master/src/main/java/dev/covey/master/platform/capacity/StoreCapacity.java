package dev.covey.master.platform.capacity;

import dev.covey.model.Problem;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * How much data the smallest master or witness can hold. It is a row, so that every master applies the same limit. The
 * constants come from the heap histograms in {@code docs/store.md}.
 *
 * @param node the name of that master or witness
 * @param heapBytes the most heap that its JVM uses
 */
@StoredAt(StoreCapacity.ROW)
public record StoreCapacity(String node, long heapBytes) {

    /** The key of the row. It is absent until a master has reported its heap. */
    public static final String ROW = "o/capacity/smallest";

    /** Heap for the idle program, the history of changes and the logs. */
    private static final long FIXED_BYTES = 82L << 20;

    /** A larger heap does not count, so that the store's own quota of 2 GiB never refuses a controller. */
    private static final long MAX_HEAP_BYTES = 2L << 30;

    private static final int LIMIT_PERCENT = 78;

    /**
     * Up to here is a reserve for status rows, traffic counters and essential commands. The rest is for caches,
     * requests in progress and the garbage collector.
     */
    private static final int CEILING_PERCENT = 86;

    /** Machines of one size differ a little, and one must be able to replace another in a full cluster. */
    private static final int SAME_SIZE_PERCENT = 90;

    /** Reads the row. */
    public static Optional<StoreCapacity> of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(StoreCapacity.class));
    }

    /** Returns the mutation that stores this capacity. */
    public RowMutation.Put row() {
        return new RowMutation.Put(ROW, this);
    }

    /** Returns the size at which ordinary growth is refused. */
    public long limitBytes() {
        return share(LIMIT_PERCENT);
    }

    /** Returns the limit plus the reserve. */
    long ceilingBytes() {
        return share(CEILING_PERCENT);
    }

    private long share(int percent) {
        return Math.max(1 << 20, Math.min(heapBytes, MAX_HEAP_BYTES) - FIXED_BYTES) * percent / 100;
    }

    /** Returns why this node cannot take a copy of the rows, or empty if it can. */
    public Optional<Problem> tooSmallFor(StoreView view) {
        long used = view.costBytes();
        boolean sameSize = of(view).filter(now -> heapBytes >= now.heapBytes * SAME_SIZE_PERCENT / 100)
                .isPresent();
        if (used <= limitBytes() || sameSize) {
            return Optional.empty();
        }
        return Optional.of(new Problem.Conflict(
                "node_too_small",
                "'%s' has too little memory for the database: it can hold %d MiB, and the data takes %d MiB."
                                .formatted(node, limitBytes() >> 20, Math.ceilDiv(used, 1 << 20))
                        + " Give it more memory, or choose another machine."));
    }
}
