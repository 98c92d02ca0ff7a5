package dev.covey.master.guests.groups;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * Records that an elastic cluster may own a Heat stack, in the row {@code e/stack/ID}. Written before anything is
 * created in the cloud, and kept until the stack is deleted.
 *
 * @param cloud the cloud's id
 * @param name the stack's name
 * @param epoch the epoch of the last write
 */
@StoredAt(HeldStack.PREFIX)
public record HeldStack(String cloud, String name, String epoch) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "e/stack/";

    /** The key of a cluster's row. */
    public static String row(String cluster) {
        return PREFIX + cluster;
    }

    /** The stack of a cluster. */
    public static Optional<HeldStack> of(StoreView view, String cluster) {
        return view.get(row(cluster)).map(HeldStack::read);
    }

    /** Returns the stacks of all clusters. */
    public static List<HeldStack> all(StoreView view) {
        return view.list(PREFIX).stream().map(HeldStack::read).toList();
    }

    private static HeldStack read(StoreRow row) {
        return row.decode(HeldStack.class);
    }

    /** The change that writes it. */
    public RowMutation.Put put(String cluster) {
        return new RowMutation.Put(row(cluster), this);
    }
}
