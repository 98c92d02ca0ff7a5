package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.model.ClusterStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;

/** Finds this cluster's own resource among the linked and elastic clusters. */
final class OwnClusterLookup {

    private OwnClusterLookup() {}

    static Resource<OwnClusterSpec, ClusterStatus> cluster(CommandContext context) {
        return context.resources().list(Type.OWN_CLUSTER).stream().findFirst().orElseThrow();
    }
}
