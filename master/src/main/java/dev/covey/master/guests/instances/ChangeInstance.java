package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/** Changes an instance. Its worker applies what it can at once, and the rest at the next start. */
record ChangeInstance(InstanceSettings settings, SettingsWrite write, StoreSealer seals) {

    /** Returns the changed specification, given the settings before the change. */
    InstanceSpec spec(InstanceSettings before) {
        CommandContext context = write.change().context();
        var old = context.resources().find(GuestKinds.INSTANCE, write.meta().id());
        MemberRequests.requireAdminForNode(context.resources(), old.spec(), context.actor());
        TransactionBuilder builder = write.builder();
        if (write.gives("running")) {
            WorkerInstanceCheck.expect(old);
            MemberRequests.requireNoJob(old);
        }
        InstanceSpec spec = switch (old.spec()) {
            case WorkerInstanceSpec onWorker -> {
                InstanceEditor.requireAdminForBridges(
                        settings, onWorker.options().machine(), context.actor());
                yield changed(context.resources(), old.narrowedTo(onWorker), builder);
            }
            case CloudServerSpec server when settings.equals(before) -> server;
            case CloudServerSpec _ -> throw owned(context.resources(), old);
        };
        if (write.gives("running") && MemberRequests.isBalanced(context.resources(), spec)) {
            spec = MemberRequests.running(old, spec.running(), context);
        }
        if (write.changes(old, spec)) {
            InstanceMigration.requireNone(context.resources(), old, builder);
        }
        return spec;
    }

    static ProblemException owned(Resources resources, Resource<? extends InstanceSpec, ?> instance) {
        String noun = instance.spec()
                .owner()
                .flatMap(owner -> resources.get(CoreKinds.CLUSTER, owner.cluster()))
                .flatMap(cluster -> ElasticSpec.of(cluster.spec()))
                .map(spec -> spec.shape().noun())
                .orElse("cluster");
        return CommandPreconditions.conflict(
                "owned",
                "Instance '%s' belongs to a %s. Use 'covey %s update'.".formatted(instance.name(), noun, noun));
    }

    private WorkerInstanceSpec changed(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, TransactionBuilder builder) {
        WorkerInstanceSpec next = pinned(
                resources, old, new InstanceEditor(resources, old.key(), settings, seals).apply(old.spec(), builder));
        changeRootVolume(resources, old.name(), next, builder);
        if (next.running(true).equals(old.spec().running(true))) {
            return next;
        }
        if (next.owner().isPresent()) {
            throw owned(resources, old);
        }
        if (next.kind() != old.spec().kind()
                && old.status()
                        .filter(status -> status.state() == InstanceStatus.State.STOPPED
                                || status.node().isEmpty())
                        .isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_stopped",
                    "Cannot change the class of instance '%s' to %s while it runs, because the class decides how it is fenced. Stop it first."
                            .formatted(old.name(), EnumNames.of(next.kind())));
        }
        PlacedVolume.attachedTo(resources, next)
                .forEach(volume -> VolumeAttachments.requireClassAllowsSharing(resources, volume, old.id(), next));
        WorkerInventory.requireRoom(resources, old, next);
        CommandContext context = write.change().context();
        return TrashedRoots.workerOf(resources, old).isPresent()
                        && !digest(resources, old.spec()).equals(digest(resources, next))
                ? TrashedRoots.replace(
                        context, builder, old, next, context.ids().id())
                : next;
    }

    private static Optional<String> digest(Resources resources, WorkerInstanceSpec instance) {
        return resources
                .get(GuestKinds.IMAGE, instance.image())
                .map(image -> image.spec().digest());
    }

    private WorkerInstanceSpec pinned(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> old, WorkerInstanceSpec next) {
        if (!write.gives("node")) {
            return next;
        }
        var placement = settings.placement().feasible(resources);
        String current = old.status().map(InstanceStatus::node).orElse("");
        FieldChecks.require(
                placement.node().isEmpty()
                        || current.isEmpty()
                        || placement.node().equals(current),
                "node",
                "cannot be changed here. Move the instance with 'covey instance migrate'.");
        return next.with(placement);
    }

    /** Grows the root volume, and renames it so that it cannot be confused with a new instance's. */
    private void changeRootVolume(
            Resources resources, String oldName, WorkerInstanceSpec next, TransactionBuilder builder) {
        if (next.options().rootVolume().isEmpty()) {
            return;
        }
        PlacedVolume root =
                PlacedVolume.find(resources, next.options().rootVolume().get());
        long bytes = InstanceShape.size(resources, next).diskBytes();
        boolean grows = settings.size().diskBytes().isPresent()
                || (settings.size().flavor().isPresent() && bytes > root.spec().bytes());
        Optional<String> name = Optional.of(write.meta().name())
                .filter(_ -> write.gives("name"))
                .map(each -> DisplayNames.prefix(each, 45) + "-root")
                .filter(other -> root.name().startsWith(DisplayNames.prefix(oldName, 45))
                        && resources.named(GuestKinds.VOLUME, other).isEmpty());
        if (grows || name.isPresent()) {
            builder.update(
                    root.resource(),
                    root.resource().meta().named(name.orElse(root.name())).next(),
                    grows ? VolumeRoom.grown(resources, root, bytes) : root.spec());
        }
    }
}
