package dev.covey.master.guests.placement;

import dev.covey.model.StoredAt;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The copies of volumes that a worker has reported since the cluster was restored, in the row {@code o/copies/NODE}.
 * The rows exist only while the newest copy of some volume is unknown.
 *
 * @param incarnation of the cluster that received the report
 */
@StoredAt(ObservedCopies.PREFIX)
public record ObservedCopies(long incarnation, List<ObservedCopy> copies) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/copies/";

    /** What a copy is to its volume, from the least to the most current. */
    public enum CopyRole {
        REPLICA,
        /** It was the primary copy until a failover. */
        SUPERSEDED,
        PRIMARY
    }

    /**
     * What a worker has recorded about one copy. A worker can claim anything here.
     *
     * @param node id of that worker
     * @param name of the data in the worker's pool
     * @param volume its id
     * @param moves as in {@link VolumeStatus.Location}
     * @param successors ids of the workers that could have continued from a primary copy
     * @param dataFrom when its data was last known to be current
     */
    public record ObservedCopy(
            String node,
            String name,
            String volume,
            CopyRole role,
            int moves,
            int failovers,
            List<String> successors,
            long bytes,
            Optional<Instant> dataFrom) {

        /** Orders the copies of one volume from the oldest to the newest. */
        static final Comparator<ObservedCopy> BY_AGE =
                Comparator.comparingInt(ObservedCopy::moves).thenComparing(ObservedCopy::role);

        /** Returns whether an instance could start on it. */
        boolean hasData() {
            return role != CopyRole.REPLICA || dataFrom.isPresent();
        }
    }

    /** Returns the copies of a volume by the id of each worker that has reported in this incarnation. */
    static Map<String, List<ObservedCopy>> of(StoreView view, String volume) {
        Map<String, List<ObservedCopy>> all = new TreeMap<>();
        for (StoreRow row : view.list(PREFIX)) {
            ObservedCopies report = row.decode(ObservedCopies.class);
            if (report.incarnation() == view.incarnation()) {
                all.put(
                        row.id(),
                        report.copies().stream()
                                .filter(copy -> copy.volume().equals(volume))
                                .toList());
            }
        }
        return all;
    }

    /** Returns the change that writes it. */
    public RowMutation put(String node) {
        return new RowMutation.Put(PREFIX + node, this);
    }
}
