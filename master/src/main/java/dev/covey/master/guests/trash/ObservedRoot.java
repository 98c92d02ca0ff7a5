package dev.covey.master.guests.trash;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * What a worker last reported of a container's files in the trash, in the row {@code o/trash/ENTRY}.
 *
 * @param diskFull whether the disk that has them has reached its reserve
 */
@StoredAt(ObservedRoot.PREFIX)
public record ObservedRoot(String node, long bytes, boolean diskFull) {
    /** The prefix of all these rows. */
    public static final String PREFIX = "o/trash/";

    static Optional<ObservedRoot> of(StoreView view, String entry) {
        return view.get(PREFIX + entry).map(row -> row.decode(ObservedRoot.class));
    }
}
