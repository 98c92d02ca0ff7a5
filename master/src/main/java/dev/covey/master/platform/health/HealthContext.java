package dev.covey.master.platform.health;

import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;

/**
 * What the rules of health can read.
 *
 * @param time cluster time
 */
public record HealthContext(Resources resources, ClusterMetrics metrics, Instant time) {
    /** Returns whether the node with this id has announced that it restarts, reboots or powers off. */
    public boolean isRestarting(String node) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .flatMap(NodeStatus::absence)
                .isPresent();
    }
}
