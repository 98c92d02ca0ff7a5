package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.command.CommandContext;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OwnClusterSpec;

/** Finds this cluster's own resource among the linked and elastic clusters. */
public final class OwnClusterLookup {

    private OwnClusterLookup() {}

    public static Resource<OwnClusterSpec, ClusterStatus> cluster(CommandContext context) {
        return context.resources().list(CoreKinds.OWN_CLUSTER).stream()
                .findFirst()
                .orElseThrow();
    }
}
