package dev.covey.master.cluster.deletion;

import dev.covey.model.StoredAt;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * The stored progress of a deletion. It is written once the final backup exists, so that the next active master does
 * not back up a half-deleted cluster.
 *
 * @param incarnation of the database; a restore starts a new one, which voids the record
 * @param operation id of the operation that deletes the cluster
 * @param committed true from the point of no return, when the nodes start to stop
 */
@StoredAt(DeletionRecord.ROW)
public record DeletionRecord(long incarnation, String operation, ClusterTombstone tombstone, boolean committed) {

    static final String ROW = "a/deletion";

    static Optional<DeletionRecord> of(StoreView view) {
        return view.get(ROW)
                .map(row -> row.decode(DeletionRecord.class))
                .filter(record -> record.incarnation == view.incarnation());
    }

    /** Returns the tombstone once the deletion cannot be cancelled. Workers must stop now. */
    public static Optional<ClusterTombstone> committed(StoreView view) {
        return of(view).filter(record -> record.committed).map(DeletionRecord::tombstone);
    }

    /** Returns the tombstone once the operation has ended. Masters and witnesses may stop now. */
    public static Optional<ClusterTombstone> finished(StoreView view) {
        return committed(view)
                .filter(_ -> StartClusterDeletion.pending(new Resources(view)).isEmpty());
    }
}
