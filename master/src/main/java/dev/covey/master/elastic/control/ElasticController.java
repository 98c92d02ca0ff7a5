package dev.covey.master.elastic.control;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.elastic.balancers.BalancerDrainer;
import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.JobRun;
import dev.covey.master.guests.groups.ObservedBalancer;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.platform.claims.HostUsage;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterSpec;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.LoadBalancerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Creates and deletes the instances and load balancers of elastic clusters. Keyed by cluster id; a key remains until
 * all owned resources are deleted. A single instance with a domain is a key too, for its load balancers.
 */
public final class ElasticController implements Controller {

    static final Duration RESYNC_INTERVAL = Duration.ofSeconds(5);
    private static final Duration SOON = Duration.ofMillis(1);
    private static final int MAX_AT_ONCE = 20;

    private final InstanceLoadSource loads;
    private final ElasticMetrics history;

    /** Creates a controller that scales on the given load metrics, and records them for the charts. */
    public ElasticController(InstanceLoadSource loads, ElasticMetrics history) {
        this.history = history;
        this.loads = loads;
    }

    @Override
    public String name() {
        return "elastic";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.CLUSTER),
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(ElasticKinds.DOMAIN),
                Key.specPrefix(VpnKinds.INBOUND),
                Key.statusPrefix(VpnKinds.INBOUND),
                AcmeAccount.ROW,
                Key.statusPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                ObservedNode.PREFIX,
                HostUsage.PREFIX,
                ObservedBalancer.PREFIX,
                ObservedInstance.PREFIX,
                ObservedStack.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.creation(GuestKinds.INSTANCE),
                // Also stops and starts the members that it has drained.
                ControllerOutput.removal(GuestKinds.INSTANCE),
                ControllerOutput.removal(ElasticKinds.DOMAIN),
                // Only to undo a failed update.
                ControllerOutput.rows(Key.specPrefix(CoreKinds.CLUSTER)),
                ControllerOutput.rows(Key.specPrefix(ElasticKinds.LOAD_BALANCER)),
                ControllerOutput.rows(ClusterVersion.PREFIX),
                ControllerOutput.rows(JobRun.PREFIX),
                ControllerOutput.rows(ElasticState.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>();
        resources.view().list(ElasticState.PREFIX).stream().map(StoreRow::id).forEach(keys::add);
        resources.list(CoreKinds.CLUSTER).stream()
                .filter(c -> ElasticSpec.of(c.spec()).isPresent())
                .forEach(c -> keys.add(c.id()));
        SiteDirectory sites = new SiteDirectory(resources);
        keys.addAll(sites.owners());
        sites.balancers().forEach(balancer -> keys.add(balancer.spec().cluster()));
        return keys;
    }

    /** Elastic clusters compete for workers and ports, so most changes requeue all of them. */
    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        if (change.key().startsWith(Key.specPrefix(CoreKinds.CLUSTER))) {
            return List.of(change.id());
        }
        if (change.key().startsWith(Key.specPrefix(ElasticKinds.DOMAIN))) {
            return List.of(EVERY_KEY);
        }
        Set<String> keys = new TreeSet<>(new SiteDirectory(resources).owners());
        resources.view().list(ElasticState.PREFIX).stream().map(StoreRow::id).forEach(keys::add);
        return List.copyOf(keys);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Optional<Resource<ClusterSpec, ClusterStatus>> cluster =
                context.resources().get(CoreKinds.CLUSTER, key);
        // Each write has a condition on its own row, so reads need no conditions.
        Resources resources = context.untrackedResources();
        OwnedResources all = OwnedResources.of(resources, key);
        if (cluster.isEmpty() || ElasticSpec.of(cluster.get().spec()).isEmpty()) {
            history.remove(key);
            return resources
                    .get(GuestKinds.INSTANCE, key)
                    .map(instance -> serve(instance, all, resources, context))
                    .orElseGet(() -> deleteOwned(key, all, context));
        }
        if (all.members().isEmpty()
                && ElasticSpec.of(cluster.get().spec()).orElseThrow().shape().keepsData()) {
            // Its member may be unreadable, and a second one must not start on the same data.
            var _ = resources.complete().list(GuestKinds.INSTANCE);
        }
        TransactionBuilder builder = context.newTransaction();
        new BastionPlanner(cluster.get(), all, resources, context).reconcile(builder);
        return new ElasticReconciler(cluster.get(), all, resources, context, loads, history, builder).plan(MAX_AT_ONCE);
    }

    private static ReconcilePlan serve(
            Resource<InstanceSpec, InstanceStatus> instance,
            OwnedResources all,
            Resources resources,
            ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        new InstanceSitePlanner(instance, resources, all, context).reconcile(builder);
        ReconcilePlan plan = ReconcilePlan.of(builder, "serving its domains");
        return all.balancers().isEmpty() ? plan : plan.withRequeueAfter(RESYNC_INTERVAL);
    }

    /** Deletes the resources of a deleted cluster or instance, once its load balancers have finished their requests. */
    private static ReconcilePlan deleteOwned(String key, OwnedResources all, ReconcileContext context) {
        TransactionBuilder builder = context.newTransaction();
        // The site of a deleted instance has no requests left to finish.
        boolean wasCluster = context.untrackedView().get(ElasticState.row(key)).isPresent();
        if (wasCluster
                && !new BalancerDrainer(context.untrackedResources(), context.time())
                        .closeAll(all.balancers(), builder)) {
            return ReconcilePlan.of(builder, "draining").withRequeueAfter(RESYNC_INTERVAL);
        }
        all.balancers().forEach(builder::delete);
        new SiteDirectory(context.untrackedResources())
                .domainsOf(key).stream().limit(MAX_AT_ONCE).forEach(builder::delete);
        OwnedResources.of(all.instances(), owner -> owner.cluster().equals(key) && !owner.isMember())
                .forEach(builder::delete);
        all.members().stream().limit(MAX_AT_ONCE).forEach(builder::delete);
        if (all.members().size() > MAX_AT_ONCE) {
            return ReconcilePlan.of(builder, "deleting instances").withRequeueAfter(SOON);
        }
        context.untrackedView()
                .get(ElasticState.row(key))
                .ifPresent(row -> builder.expect(row.key(), row.modRevision()).delete(row.key()));
        new VersionHistory(context.untrackedView(), key).deleteAll(builder);
        JobRun.list(context.untrackedView(), key).forEach(run -> builder.delete(run.row(key)));
        return ReconcilePlan.of(builder, "the cluster is gone");
    }

    /**
     * The resources that an elastic cluster owns.
     *
     * @param instances all instances, whatever their owner
     * @param members this cluster's instances, without bastions and runs of commands
     */
    record OwnedResources(
            List<Resource<InstanceSpec, InstanceStatus>> instances,
            List<Resource<InstanceSpec, InstanceStatus>> members,
            List<Resource<InstanceSpec, InstanceStatus>> bastions,
            List<Resource<LoadBalancerSpec, NoStatus>> balancers) {

        static OwnedResources of(Resources resources, String cluster) {
            List<Resource<InstanceSpec, InstanceStatus>> instances = resources.list(GuestKinds.INSTANCE);
            return new OwnedResources(
                    instances,
                    of(instances, owner -> owner.cluster().equals(cluster) && owner.isMember()),
                    of(instances, owner -> owner.cluster().equals(cluster) && owner.isBastion()),
                    resources.list(ElasticKinds.LOAD_BALANCER).stream()
                            .filter(b -> b.spec().cluster().equals(cluster))
                            .toList());
        }

        private static List<Resource<InstanceSpec, InstanceStatus>> of(
                List<Resource<InstanceSpec, InstanceStatus>> instances, Predicate<InstanceSpec.Owner> owner) {
            return instances.stream()
                    .filter(instance -> instance.spec().owner().filter(owner).isPresent())
                    .toList();
        }
    }
}
