package dev.covey.master.command.trust;

import dev.covey.master.command.Moment;
import dev.covey.model.ClusterStatus;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;

/** Finds this cluster's own resource among the linked and elastic clusters. */
final class Own {

    private Own() {}

    static Resource<OwnClusterSpec, ClusterStatus> cluster(Moment moment) {
        return moment.resources().list(Type.OWN_CLUSTER).stream().findFirst().orElseThrow();
    }
}
