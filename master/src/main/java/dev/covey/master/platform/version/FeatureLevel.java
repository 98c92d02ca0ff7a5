package dev.covey.master.platform.version;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.Optional;

/**
 * The set of features that a cluster may use. If an older release cannot handle a feature's data, the feature stays
 * disabled until an administrator raises the level. The level never falls.
 *
 * @param minVersion the oldest release that supports this level
 * @param features what this level adds, for messages
 * @param etcdVersion the minor version of etcd in that release, such as 3.7; a newer etcd acts as this one
 */
@StoredAt(FeatureLevel.ROW)
public record FeatureLevel(int number, ReleaseVersion minVersion, String features, String etcdVersion) {
    /** The key of the cluster's level. A cluster without this row is at level 1. */
    public static final String ROW = "upgrade/feature-level";

    /** The features of the first release. */
    private static final FeatureLevel INITIAL = new FeatureLevel(1, new ReleaseVersion(0, 1, 0), "", "3.7");

    private static final FeatureLevel TRASH = new FeatureLevel(
            3,
            new ReleaseVersion(0, 3, 0),
            "the trash for containers' roots, volumes for images' VOLUMEs, and volumes that grow",
            "3.7");

    /** Returns the highest level of this release, at which new clusters start. */
    public static FeatureLevel latest() {
        return TRASH;
    }

    /** Returns the cluster's level. */
    public static FeatureLevel of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(FeatureLevel.class)).orElse(INITIAL);
    }

    /** Returns whether the cluster has at least this level. It returns false while the row is unreadable. */
    public static boolean isKnownToReach(StoreView view, int number) {
        try {
            return of(view).number() >= number;
        } catch (UnreadableRowException e) {
            return false;
        }
    }

    /** Adds the changes that make this the cluster's level. */
    public void addTo(TransactionBuilder builder) {
        builder.put(ROW, this).put(DatabaseVersion.row(etcdVersion));
    }

    /** Returns why a node cannot run a version at this level. Unnumbered versions pass. */
    public Optional<Problem> refusal(String version) {
        return ReleaseVersion.parse(version)
                .filter(release -> release.isBefore(minVersion))
                .map(release -> new Problem.Conflict(
                        "version_too_old",
                        "Covey %3$s is too old: the cluster is at feature level %2$d, which requires Covey %1$s or later."
                                .formatted(minVersion, number, release)));
    }

    /** Throws a conflict if something, such as a field, needs a higher level than this one. */
    public void require(int needed, String what) {
        if (number < needed) {
            throw new ProblemException(new Problem.Conflict(
                    "feature_level",
                    "%s needs feature level %d, and the cluster is at level %d. Upgrade all nodes, then run 'covey upgrade finalize'."
                            .formatted(what, needed, number)));
        }
    }
}
