package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives each {@code VOLUME} of a container that keeps data a volume, with one key for each such instance. Only its
 * worker knows these paths for every sort of image. So the worker reports them, and starts a new container once it has
 * the volumes. The volumes of a service go into its template too, without a new version.
 */
public final class AutomaticVolumeController implements Controller {
    /**
     * Returns whether it gives an instance volumes. Release 0.2.0 would drop them from a service at the next deploy.
     */
    static boolean serves(Resources resources, WorkerInstanceSpec instance) {
        return instance.getsAutomaticVolumes()
                && instance.options().volumes().size() < InstanceOptions.MAX_VOLUMES
                && FeatureLevel.of(resources.view()).number() >= 3;
    }

    @Override
    public String name() {
        return "automatic-volumes";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(GuestKinds.INSTANCE),
                Key.statusPrefix(GuestKinds.INSTANCE),
                ObservedInstance.PREFIX,
                InstanceMigration.PREFIX);
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(
                ControllerOutput.update(GuestKinds.INSTANCE),
                ControllerOutput.update(CoreKinds.CLUSTER),
                ControllerOutput.creation(GuestKinds.VOLUME));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec().getsAutomaticVolumes())
                .map(Resource::id)
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return List.of(change.id());
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        var instance = resources
                .get(GuestKinds.WORKER_INSTANCE, key)
                .filter(found -> serves(resources, found.spec())
                        && InstanceMigration.active(resources.view(), key).isEmpty());
        Optional<ObservedInstance> report = instance.flatMap(Resource::status)
                .filter(status -> !status.state().isWithdrawn() && status.state() != InstanceStatus.State.BLOCKED)
                .flatMap(status -> ObservedInstance.of(resources.view(), key)
                        .filter(found -> found.node().equals(status.node())))
                .filter(found -> found.declaredBytes().isPresent());
        return report.isEmpty() ? ReconcilePlan.NOTHING : cover(instance.orElseThrow(), report.get(), context);
    }

    /** One volume in each pass, so that each sees the names of the others. */
    private static ReconcilePlan cover(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, ObservedInstance report, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        Optional<String> path = report.declaredPaths().stream()
                .filter(each -> VolumeMount.isInContainer(each)
                        && instance.spec().options().mountAt(each).isEmpty())
                .sorted()
                .findFirst();
        var service =
                instance.spec().owner().flatMap(owner -> resources.get(ElasticKinds.ELASTIC_CLUSTER, owner.cluster()));
        Optional<WorkerInstanceSpec> template =
                service.flatMap(found -> found.spec().definition().member().onWorker());
        if (path.isEmpty()
                || (instance.spec().owner().isPresent()
                        && template.filter(WorkerInstanceSpec::canShareVolumes).isEmpty())) {
            return ReconcilePlan.NOTHING;
        }
        TransactionBuilder builder = context.newTransaction();
        InstanceMigration.expectUnchanged(resources.view(), instance.id(), builder);
        // The template's volume is the one to use, even if the member has yet to get that version.
        Optional<VolumeMount> planned =
                template.flatMap(found -> found.options().mountAt(path.get()));
        VolumeMount mount = planned.orElseGet(() ->
                VolumeMount.automatic(context.id("volume %s %s".formatted(instance.id(), path.get())), path.get()));
        if (planned.isEmpty()) {
            String owner = service.map(Resource::name).orElse(instance.name());
            String name = resources.freeName(GuestKinds.VOLUME, AutomaticMounts.nameOf(owner, path.get()));
            builder.create(
                    ResourceMeta.first(mount.volume(), name, context.time()),
                    VolumeSpec.growing(report.declaredBytes().orElseThrow())
                            .attachedTo(instance.id())
                            .withDeclaredBy(service.map(found -> new VolumeSpec.DeclaredBy(
                                    AutomaticMounts.ownerOf(resources, found.id()), path.get()))));
            service.ifPresent(found -> builder.update(
                    found,
                    new ElasticClusterSpec(found.spec()
                            .definition()
                            .withMember(AutomaticMounts.adding(template.orElseThrow(), mount)))));
            context.event(
                    builder,
                    new EventSpec(
                            EventSpec.Severity.NOTICE,
                            "volume_added",
                            instance.key().toString(),
                            "'%s' keeps its data at %s in the new volume '%s'.".formatted(owner, path.get(), name)));
        }
        return ReconcilePlan.of(
                builder.update(instance, AutomaticMounts.adding(instance.spec(), mount)), "gets a volume");
    }
}
