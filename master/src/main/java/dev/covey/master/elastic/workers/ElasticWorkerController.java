package dev.covey.master.elastic.workers;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.OperationHistory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts the operations that join and remove the workers of elastic VPN clusters. Its keys are ids of instances. */
public final class ElasticWorkerController implements Controller {

    private static final Duration AGAIN = Duration.ofMinutes(1);

    @Override
    public String name() {
        return "crew";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.CLUSTER),
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.OPERATION),
                ElasticState.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(CoreKinds.OPERATION));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        Set<String> keys = new TreeSet<>();
        Set<String> clusters = resources.list(CoreKinds.CLUSTER).stream()
                .filter(c -> ElasticSpec.of(c.spec()).flatMap(ElasticSpec::vpn).isPresent())
                .map(Resource::id)
                .collect(Collectors.toSet());
        if (!clusters.isEmpty()) {
            resources.list(GuestKinds.INSTANCE).stream()
                    .filter(i -> isMember(i.spec(), clusters))
                    .forEach(i -> keys.add(i.id()));
        }
        resources.list(CoreKinds.NODE).stream()
                .flatMap(node -> Stream.ofNullable(node.meta().labels().get(ElasticWorkerSetup.LABEL)))
                .forEach(keys::add);
        return keys;
    }

    private static boolean isMember(InstanceSpec instance, Set<String> clusters) {
        return instance.owner()
                .filter(owner -> clusters.contains(owner.cluster()) && owner.isMember())
                .isPresent();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        Optional<Resource<InstanceSpec, InstanceStatus>> instance = resources.get(GuestKinds.INSTANCE, key);
        Optional<Resource<NodeSpec, NodeStatus>> node = ElasticWorkerSetup.node(resources, key);
        if (node.isEmpty()) {
            return instance.map(i -> order(ElasticWorkerSetup.JOINS, i.name(), key, resources, context))
                    .orElse(ReconcilePlan.NOTHING);
        }
        boolean drains = node.get().spec().availability() == NodeSpec.Availability.DRAINED;
        boolean stays = instance.filter(i -> !isLeaving(resources, i)).isPresent();
        return stays || (drains && instance.isPresent())
                ? ReconcilePlan.NOTHING
                : order(ElasticWorkerSetup.LEAVES, node.get().name(), key, resources, context);
    }

    private static boolean isLeaving(Resources resources, Resource<InstanceSpec, InstanceStatus> instance) {
        return instance.spec()
                .owner()
                .flatMap(owner -> ElasticState.of(resources.view(), owner.cluster()))
                .filter(state -> state.leaving().containsKey(instance.id()))
                .isPresent();
    }

    /** Starts an operation unless one is running or has failed recently. */
    private static ReconcilePlan order(
            String type, String subject, String instance, Resources resources, ReconcileContext context) {
        OperationHistory history = OperationHistory.of(
                resources,
                each -> each.spec().type().equals(type)
                        && instance.equals(OperationParameters.of(each.spec(), ElasticWorkerSetup.Parameters.class)
                                .instance()));
        Optional<Instant> next = history.next(Instant.EPOCH, context.time(), AGAIN);
        if (next.isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        if (next.get().isAfter(context.time())) {
            return ReconcilePlan.later(Duration.between(context.time(), next.get()));
        }
        DueOperation due = new DueOperation(type, subject, new ElasticWorkerSetup.Parameters(instance));
        return ReconcilePlan.of(
                due.begin(context, instance + " after " + history.before()), subject + " joins or leaves");
    }
}
