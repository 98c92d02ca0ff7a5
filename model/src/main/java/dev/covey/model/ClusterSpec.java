package dev.covey.model;

import java.util.Optional;

/** A cluster of any kind. All kinds share one key prefix and one namespace. */
public sealed interface ClusterSpec extends ResourceSpec permits OwnClusterSpec, LinkedClusterSpec, ElasticClusterSpec {

    /** Returns the connection details if this is a linked cluster. */
    default Optional<RemoteCluster> remote() {
        return switch (this) {
            case LinkedClusterSpec linked -> Optional.of(linked.connection());
            case OwnClusterSpec _, ElasticClusterSpec _ -> Optional.empty();
        };
    }

    /** Returns the definition if this is an elastic cluster. */
    default Optional<ElasticSpec> elastic() {
        return switch (this) {
            case ElasticClusterSpec elastic -> Optional.of(elastic.definition());
            case OwnClusterSpec _, LinkedClusterSpec _ -> Optional.empty();
        };
    }
}
