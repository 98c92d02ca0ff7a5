package dev.covey.model.cluster;

import dev.covey.model.ResourceSpec;
import java.util.Optional;

/**
 * A cluster of any variant: this cluster, a linked cluster, or a variant that a product adds. All variants share one
 * key prefix and one namespace.
 */
public interface ClusterSpec extends ResourceSpec {
    /** Returns the connection details if this is a linked cluster. */
    default Optional<RemoteCluster> remote() {
        return this instanceof LinkedClusterSpec linked ? Optional.of(linked.connection()) : Optional.empty();
    }
}
