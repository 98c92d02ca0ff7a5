package dev.covey.master.platform.version;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.DatabaseVersion;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.util.Optional;
import java.util.stream.Stream;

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
    /** The key of the cluster's level. */
    public static final String ROW = "upgrade/feature-level";

    private static final FeatureLevel OLDEST =
            new FeatureLevel(2, new ReleaseVersion(0, 2, 0), "the new VPN and notification settings", "3.7");

    private static final FeatureLevel TRASH = new FeatureLevel(
            3,
            new ReleaseVersion(0, 3, 0),
            "the trash for containers' roots, volumes for images' VOLUMEs, and volumes that grow",
            "3.7");

    /** Returns the highest level of this release, at which new clusters start. */
    public static FeatureLevel latest() {
        return TRASH;
    }

    /** Returns the lowest level at which this release runs. The migration raises older data to it. */
    public static FeatureLevel oldest() {
        return OLDEST;
    }

    /** Returns the cluster's level, which is never below {@link #oldest}. */
    public static FeatureLevel of(StoreView view) {
        return stored(view).orElse(OLDEST);
    }

    /** Returns whether the stored level has yet to be raised to {@link #oldest}. */
    public static boolean isBelowOldest(StoreView view) {
        return stored(view).isEmpty();
    }

    private static Optional<FeatureLevel> stored(StoreView view) {
        return view.get(ROW).map(row -> row.decode(FeatureLevel.class)).filter(level -> level.number >= OLDEST.number);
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

    /**
     * Returns why nodes with these versions must finalize before they change to a version. A release supports its own
     * level and the one before, as etcd does with its minor versions.
     */
    public Optional<String> whyFinalizeFirst(ReleaseVersion target, Stream<ReleaseVersion> running) {
        ReleaseVersion targetMinor = new ReleaseVersion(target.major(), target.minor(), 0);
        return number < latest().number && running.allMatch(version -> version.isBefore(targetMinor))
                ? Optional.of("The last upgrade is not finalized. Run 'covey upgrade finalize' first.")
                : Optional.empty();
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
