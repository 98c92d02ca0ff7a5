package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.RemoteCluster;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Unlinks a cluster, which keeps running. Its token is discarded and its entry is archived.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 * @param forget whether to delete the entry too
 */
public record UnlinkCluster(String cluster, OptionalLong revision, boolean forget) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return forget ? "forget" : "archive";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        RemoteCluster remote = linked(old);
        TransactionBuilder builder = context.newTransaction();
        if (forget) {
            builder.delete(old);
        } else if (!remote.archived()) {
            builder.update(old, new LinkedClusterSpec(remote.archive(Optional.empty())));
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }

    /** Returns the connection settings of a linked cluster; throws if the cluster is not linked. */
    public static RemoteCluster linked(Resource<ClusterSpec, ClusterStatus> cluster) {
        return cluster.spec()
                .remote()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "own_cluster",
                        "'%s' is this cluster, not a linked one.".formatted(cluster.name())
                                + " To delete it, run 'covey cluster delete'."));
    }
}
