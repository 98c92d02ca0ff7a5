package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Deletes an elastic cluster. Its instances and load balancers follow once the requests in flight have finished.
 *
 * @param cluster id
 * @param revision the expected revision, if any
 */
public record DeleteElasticCluster(String cluster, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ClusterSpec, ClusterStatus> old = context.resources().require(CoreKinds.CLUSTER, cluster);
        CommandPreconditions.revision(old, revision);
        TransactionBuilder builder = context.newTransaction().delete(old);
        StatefulClusters.requireNoMigration(context.resources(), cluster, builder);
        SiteDirectory sites = new SiteDirectory(context.resources());
        sites.checkRemoval(sites.domainsOf(cluster));
        sites.domainsOf(cluster).forEach(builder::delete);
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
