package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.balancers.FloatingAddresses;
import dev.covey.master.elastic.domains.SiteRules;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates an elastic cluster and an operation that waits for its instances to become healthy.
 *
 * @param cluster id that it will have
 * @param operation id that the operation will have
 * @param fields the {@link ElasticSettings} that differ from their defaults
 */
public record CreateElasticCluster(
        String cluster, String operation, String name, LabelPatch labels, ObjectNode fields, StoreSealer seals)
        implements Command {

    /** The type of the operation. */
    public static final String TYPE = "cluster-rollout";

    /** Stands for the operation's id in the writes of a project's deploy, which follows the rollouts itself. */
    public static final String BY_PROJECT = "project";

    /**
     * What the operation waits for.
     *
     * @param cluster its id
     * @param requested whether a user has asked for this version to serve, so that a newer change is a failure
     */
    @StoredAt("parameters/rollout")
    record Parameters(String cluster, int version, boolean requested) {}

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public String action() {
        return "cluster.create";
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        String row = new Key(CoreKinds.CLUSTER, cluster).specRow();
        var volumes = new ServiceVolumes(context, cluster, Optional.empty());
        ElasticSpec spec = ElasticSettings.created(fields, context.resources())
                .spec(Optional.empty(), Optional.empty(), volumes::complete, context.resources(), row, seals);
        new SiteRules(context.resources()).check(cluster, spec, false);
        new FloatingAddresses(context.resources())
                .requireOwnRouterId(cluster, spec.listener().floatingAddress());
        TransactionBuilder builder = track(operation, name, new Parameters(cluster, spec.version(), true), context);
        StatefulClusters.check(context.resources(), cluster, spec, builder);
        volumes.addTo(builder);
        builder.expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                .create(labels.of(ResourceMeta.first(cluster, name, context.now())), new ElasticClusterSpec(spec));
        if (!operation.equals(BY_PROJECT)) {
            builder.event(
                    TimeOrderedIds.id(context.now(), context.ids()),
                    context.now(),
                    new EventSpec(
                            EventSpec.Severity.NOTICE,
                            "cluster_created",
                            new Key(CoreKinds.CLUSTER, cluster).toString(),
                            "The %s '%s' was created.".formatted(spec.shape().noun(), name)));
        }
        return CommandPlan.of(builder, new Key(CoreKinds.OPERATION, operation), "name " + name);
    }

    /**
     * Returns a transaction that starts the operation for a roll-out. A {@link DeployJob}'s operation goes on instead.
     */
    static TransactionBuilder track(String operation, String name, Parameters rollout, CommandContext context) {
        if (operation.equals(BY_PROJECT)) {
            return context.newTransaction();
        }
        var start = new StartOperation(operation, TYPE, name, rollout);
        return context.resources()
                .get(CoreKinds.OPERATION, operation)
                .map(deploy ->
                        context.newTransaction().update(deploy, deploy.spec().withParameters(start.parameters())))
                .orElseGet(() -> start.plan(context).builder());
    }

    /** Omits the fields, which may hold secret values. */
    @Override
    public String toString() {
        return "CreateElasticCluster[" + cluster + "]";
    }
}
