package dev.covey.master.cluster.fleet;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.ClusterTombstone;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.LinkedClusterSpec;
import dev.covey.model.cluster.RemoteCluster;
import java.util.Optional;

/** Archives a linked cluster that reports its own deletion. The entry keeps the location of its final backup. */
record ArchiveDeletedCluster(String cluster, ClusterTombstone tombstone) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "archive";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        RemoteCluster archived = UnlinkCluster.linked(old).archive(Optional.of(tombstone));
        return CommandPlan.of(
                context.newTransaction().update(old, new LinkedClusterSpec(archived)),
                old.key(),
                "name " + old.name() + ", deleted");
    }
}
