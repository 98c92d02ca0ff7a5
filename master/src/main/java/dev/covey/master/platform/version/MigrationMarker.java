package dev.covey.master.platform.version;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;

/**
 * Records that the data of release 0.1.0 has been converted. A cluster reaches feature level 3 only afterwards, so one
 * that starts at that level needs no marker.
 */
@StoredAt(MigrationMarker.ROW)
public record MigrationMarker(Instant at) {

    /** The key of the marker. */
    public static final String ROW = "upgrade/migrated";

    private static final int FIRST_LEVEL_WITHOUT_OLD_DATA = 3;

    /** Returns whether the cluster may still have data that is not converted. */
    public static boolean isPending(StoreView view) {
        return view.get(ROW).isEmpty() && !FeatureLevel.isKnownToReach(view, FIRST_LEVEL_WITHOUT_OLD_DATA);
    }

    /** Returns the refusal of a change that must wait for the conversion. */
    public static ProblemException refusal() {
        return new ProblemException(
                new Problem.Conflict(
                        "migration_pending",
                        "Covey is still converting the data of an earlier version. Try again in a minute. If this lasts, see 'covey repair list'."));
    }
}
