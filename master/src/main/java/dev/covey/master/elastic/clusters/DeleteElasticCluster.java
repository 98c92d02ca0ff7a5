package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Deletes an elastic cluster, or moves a service or a job to the trash. Its instances and load balancers follow once
 * the requests in flight have finished.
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
        TransactionBuilder builder = context.newTransaction();
        Resources resources = context.resources();
        SiteDirectory sites = new SiteDirectory(resources);
        sites.checkRemoval(sites.domainsOf(cluster));
        var service = resources
                .get(ElasticKinds.ELASTIC_CLUSTER, cluster)
                .filter(found -> found.spec().definition().shape() instanceof WorkloadShape.Application);
        if (service.isPresent()) {
            TrashBin bin = TrashBin.of(context, builder, old, TrashSpec.TrashCause.DELETED);
            TrashedServices.moveAlone(bin, resources, service.get());
            bin.close();
        } else {
            builder.delete(old);
            sites.domainsOf(cluster).forEach(builder::delete);
        }
        builder.event(
                TimeOrderedIds.id(context.now(), context.ids()),
                context.now(),
                new EventSpec(
                        EventSpec.Severity.NOTICE,
                        "cluster_deleted",
                        old.key().toString(),
                        "The %s '%s' was deleted.".formatted(old.noun(), old.name())));
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
