package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Carries out the option {@code protect}, with one key for each such instance (decision 121). It keeps all volumes
 * replicated to one worker that could run the instance.
 */
public final class ProtectionController implements Controller {

    /** Room on other workers comes from many rows, so it is polled. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "protection";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.statusPrefix(GuestKinds.INSTANCE),
                Key.specPrefix(GuestKinds.VOLUME),
                Key.statusPrefix(GuestKinds.VOLUME),
                Key.specPrefix(CoreKinds.NODE));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.update(GuestKinds.VOLUME), ControllerOutput.creation(CoreKinds.EVENT));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec().options().protect())
                .map(Resource::id)
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        if (change.key().startsWith(Key.specPrefix(CoreKinds.NODE))) {
            return List.of(EVERY_KEY);
        }
        String id = change.key().substring(change.key().lastIndexOf('/') + 1);
        return resources
                .get(GuestKinds.VOLUME, id)
                .flatMap(volume -> SharingGroup.around(resources, PlacedVolume.of(resources, volume)))
                .map(group -> group.members().stream())
                .orElseGet(() -> resources.get(GuestKinds.WORKER_INSTANCE, id).stream())
                .filter(found -> found.spec().options().protect())
                .map(Resource::id)
                .toList();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.resources();
        return resources
                .get(GuestKinds.WORKER_INSTANCE, key)
                .filter(instance ->
                        instance.spec().options().protect() && instance.spec().keepsData())
                .filter(instance -> instance.status()
                        .filter(status -> !status.node().isEmpty()
                                && !status.state().isWithdrawn()
                                && status.state() != InstanceStatus.State.BLOCKED)
                        .isPresent())
                .filter(_ -> InstanceMigration.active(resources.view(), key).isEmpty())
                .map(instance -> replicate(instance, context))
                .orElse(ReconcilePlan.NOTHING);
    }

    /** A worker that is only lost keeps its replicas, because they may be the last copies besides the volumes. */
    private static ReconcilePlan replicate(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, ReconcileContext context) {
        Resources resources = context.resources();
        List<PlacedVolume> volumes = PlacedVolume.attachedTo(resources, instance.spec()).stream()
                .filter(volume -> !volume.isShared())
                .toList();
        if (volumes.isEmpty()
                || volumes.stream()
                        .anyMatch(
                                volume -> !volume.location().provisioned() || volume.isUnverified(resources.view()))) {
            return ReconcilePlan.NOTHING;
        }
        if (volumes.stream().anyMatch(volume -> volume.spec().replication().isEmpty()) && !hasFilledVolumes(instance)) {
            return ReconcilePlan.NOTHING;
        }
        Optional<Resource<NodeSpec, NodeStatus>> target =
                SharingGroup.of(context.untrackedResources(), instance).volumes().stream()
                        .flatMap(volume -> volume.replicaNode().stream())
                        .flatMap(node -> resources.get(CoreKinds.NODE, node).stream())
                        .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                        .findFirst()
                        .or(() -> chooseWorker(instance, context.untrackedResources()));
        if (target.isEmpty()) {
            return warnOnce(instance, context).withRequeueAfter(RETRY_INTERVAL);
        }
        String node = target.get().id();
        if (volumes.stream()
                .allMatch(volume -> volume.replicaNode().equals(Optional.of(node)) || !volume.hasPoolOn(node))) {
            return ReconcilePlan.NOTHING;
        }
        VolumeSpec.Replication replication = volumes.stream()
                .flatMap(volume -> volume.spec().replication().stream())
                .findFirst()
                .orElseGet(() -> VolumeSpec.Replication.every(defaultSeconds(resources), node, Optional.empty()))
                .to(node);
        TransactionBuilder builder = context.newTransaction();
        // With the same configured worker, all replicas also follow a later migration alike.
        volumes.stream()
                .filter(volume -> volume.hasPoolOn(node))
                .forEach(volume ->
                        builder.update(volume.resource(), volume.spec().withReplication(Optional.of(replication))));
        return plan(instance, "is replicated to '%s'".formatted(target.get().name()), builder, context);
    }

    /** Release 0.2.0 accepts no shorter interval than ten seconds, and pauses even an idle guest each time. */
    private static int defaultSeconds(Resources resources) {
        return FeatureLevel.isKnownToReach(resources.view(), 3) ? VolumeSpec.Replication.MIN_SECONDS : 60;
    }

    /** A container's data moves into a new volume at its next start. A failover must not use a replica from before. */
    private static boolean hasFilledVolumes(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.spec().options().machine().isPresent()
                || instance.status()
                        .filter(status -> status.state() == InstanceStatus.State.RUNNING)
                        .flatMap(InstanceStatus::applied)
                        .filter(applied ->
                                applied.generation() == instance.meta().generation()
                                        && !applied.afterRestart().contains("volumes"))
                        .isPresent();
    }

    private static ReconcilePlan warnOnce(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, ReconcileContext context) {
        EventSpec event = new EventSpec(
                EventSpec.Severity.WARNING,
                "instance_unprotected",
                instance.key().toString(),
                "Instance '%s' is not protected, because no other worker can run it and has room for its volumes. Add a worker, or make room on one."
                        .formatted(instance.name()));
        return context.untrackedResources().stream(CoreKinds.EVENT)
                        .anyMatch(old -> old.spec().text().equals(event.text()))
                ? ReconcilePlan.NOTHING
                : ReconcilePlan.of(context.event(context.newTransaction(), event), "has no worker for its replicas");
    }

    /** Prefers another zone, which does not fail together with the instance's own. */
    private static Optional<Resource<NodeSpec, NodeStatus>> chooseWorker(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, Resources resources) {
        String own = instance.status().orElseThrow().node();
        Function<String, Optional<String>> zone = node ->
                resources.get(CoreKinds.NODE, node).map(found -> found.spec().zone());
        InstanceSpec.Placement placement = instance.spec().placement();
        WorkerInstanceSpec unpinned =
                instance.spec().with(new InstanceSpec.Placement("", placement.zone(), placement.apart(), "", ""));
        WorkerInventory workers = WorkerInventory.without(resources, instance.id());
        return workers.scheduler()
                .choose(
                        workers.needToMigrate(unpinned).failedOn(Set.of(own)),
                        node -> zone.apply(node).equals(zone.apply(own)) ? 1 : 0)
                .flatMap(chosen -> resources.get(CoreKinds.NODE, chosen.id()));
    }

    private static ReconcilePlan plan(
            Resource<?, ?> instance, String change, TransactionBuilder builder, ReconcileContext context) {
        InstanceMigration.expectUnchanged(context.view(), instance.id(), builder);
        String text = "The protected instance '%s' %s.".formatted(instance.name(), change);
        return ReconcilePlan.of(
                context.event(
                        builder,
                        new EventSpec(
                                EventSpec.Severity.NOTICE,
                                "instance_protected",
                                instance.key().toString(),
                                text)),
                change);
    }
}
