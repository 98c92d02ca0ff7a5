package dev.covey.master.command.fleet;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.model.ClusterSpec;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Kind;
import dev.covey.model.LinkedClusterSpec;
import dev.covey.model.RemoteCluster;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Draft;
import java.util.OptionalLong;

/**
 * Lets go of a linked cluster, which goes on by itself: its token is forgotten here, and its card
 * stays, archived.
 *
 * @param cluster id
 * @param revision that the caller has read, if it says
 * @param forget whether the card goes, too
 */
public record UnlinkCluster(String cluster, OptionalLong revision, boolean forget)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.CLUSTER;
    }

    @Override
    public String verb() {
        return forget ? "forget" : "archive";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<ClusterSpec, ClusterStatus> old = moment.resources().need(Type.CLUSTER, cluster);
        Expect.revision(old, revision);
        RemoteCluster remote = linked(old);
        Draft draft = moment.draft();
        if (forget) {
            draft.delete(old);
        } else if (!remote.archived()) {
            draft.update(old, new LinkedClusterSpec(remote.archive()));
        }
        return Drafted.of(draft, old.key(), "name " + old.name());
    }

    /** How a cluster is linked; one's own is not. */
    public static RemoteCluster linked(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .remote()
                .orElseThrow(
                        () ->
                                Expect.conflict(
                                        "own_cluster",
                                        "Expected a linked cluster, but '%s' is this cluster."
                                                        .formatted(cluster.name())
                                                + " To remove it, run 'covey uninstall' on its"
                                                + " machines."));
    }
}
