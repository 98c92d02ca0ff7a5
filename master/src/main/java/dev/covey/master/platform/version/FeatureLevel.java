package dev.covey.master.platform.version;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ForwardingPolicy;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Problem;
import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;

/**
 * The set of features that a cluster may use. If an older release cannot handle a feature's data, the feature stays
 * disabled until an administrator raises the level. The level never falls.
 *
 * @param minVersion the oldest release that supports this level
 * @param features what this level adds, for messages
 */
public record FeatureLevel(int number, ReleaseVersion minVersion, String features) {
    /** The key of the cluster's level. A cluster without this row is at level 1. */
    public static final String ROW = "upgrade/feature-level";

    /** The features of the first release. */
    private static final FeatureLevel INITIAL = new FeatureLevel(1, new ReleaseVersion(0, 1, 0), "");

    /** Returns the highest level of this release, at which new clusters start. */
    public static FeatureLevel latest() {
        return INITIAL;
    }

    /** Returns the cluster's level. */
    public static FeatureLevel of(StoreView view) {
        return view.get(ROW)
                .map(row -> Json.read(row.value(), FeatureLevel.class))
                .orElse(INITIAL);
    }

    /** Returns the change that makes this the cluster's level. */
    public RowMutation.Put row() {
        return new RowMutation.Put(ROW, Json.bytes(this));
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

    /** Throws a conflict unless the cluster has reached this level. */
    public void require(StoreView view) {
        int current = of(view).number();
        if (current < number) {
            throw CommandPreconditions.conflict(
                    "feature_level",
                    "This requires feature level %d (%s), and the cluster is at level %d."
                                    .formatted(number, features, current)
                            + " Upgrade all nodes to Covey %s or later, then run 'covey upgrade finalize'."
                                    .formatted(minVersion));
        }
    }

    /** Returns the endpoints with their writes refused below this level. Reads are unchanged. */
    public List<ApiEndpoint> gate(StoreReader reader, List<ApiEndpoint> endpoints) {
        return endpoints.stream().map(endpoint -> gate(reader, endpoint)).toList();
    }

    private ApiEndpoint gate(StoreReader reader, ApiEndpoint endpoint) {
        if (endpoint.reach() != ForwardingPolicy.ACTIVE
                || endpoint.route().method().safe()) {
            return endpoint;
        }
        return endpoint.withHandler(call -> {
            require(reader.local().view());
            return endpoint.handler().handle(call);
        });
    }
}
