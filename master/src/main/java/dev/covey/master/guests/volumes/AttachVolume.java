package dev.covey.master.guests.volumes;

import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.instances.InstanceSettings;
import dev.covey.master.guests.instances.MemberRequests;
import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandSequence;
import dev.covey.model.Kind;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import java.util.Optional;

/**
 * Attaches a volume to an instance.
 *
 * @param volume id or name
 */
public record AttachVolume(String volume, AttachVolumeRequest request) implements Command {

    /**
     * The request to attach a volume.
     *
     * @param instance Name or id of the instance.
     * @param path The mount point in a container.
     * @param readOnly Whether the container can only read it.
     * @param bus How a virtual machine sees it. Default: as its other disks.
     */
    public record AttachVolumeRequest(
            String instance, Optional<String> path, Optional<Boolean> readOnly, Optional<DiskBus> bus) {}

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "attach";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var changes = new CommandSequence(context);
        var instance = context.resources().find(GuestKinds.WORKER_INSTANCE, request.instance());
        String id = request.path()
                .flatMap(instance.spec().options()::mountAt)
                .filter(VolumeMount::automatic)
                .map(automatic -> {
                    String next = AutomaticMounts.succeed(changes, instance.id(), automatic, volume);
                    changes.write(builder -> {
                        builder.update(
                                instance,
                                instance.spec()
                                        .mounting(instance.spec().options().volumes().stream()
                                                .filter(mount -> !mount.equals(automatic))
                                                .toList()));
                        var old = changes.resources().require(GuestKinds.VOLUME, automatic.volume());
                        builder.update(old, old.spec().attachedTo(""));
                    });
                    return next;
                })
                .orElse(volume);
        CommandPlan plan = attach(changes.context(), id);
        changes.add(plan.builder());
        return CommandPlan.of(changes.transaction(), plan.subject(), plan.detail());
    }

    private CommandPlan attach(CommandContext context, String id) {
        Resources resources = context.resources();
        PlacedVolume found = PlacedVolume.findLive(resources, id);
        var instance = resources.find(GuestKinds.WORKER_INSTANCE, request.instance());
        // A member of an elastic cluster may be a node, whose programs a volume could replace.
        instance.spec().owner().ifPresent(_ -> context.actor().require(AccessRole.ADMIN));
        MemberRequests.requireStandalone(context.resources(), instance);
        instance.status()
                .filter(status -> status.state() == InstanceStatus.State.BLOCKED)
                .ifPresent(status -> {
                    throw CommandPreconditions.conflict(
                            "instance_blocked",
                            "Instance '%s' is blocked. %s".formatted(instance.name(), status.why()));
                });
        TransactionBuilder builder = context.newTransaction();
        InstanceMigration.requireNone(resources, instance, builder);
        builder.update(
                instance,
                VolumeAttachments.attach(
                        resources,
                        instance.id(),
                        instance.spec(),
                        new InstanceSettings.MountRequest(
                                found.id(), request.path(), request.readOnly(), request.bus(), Optional.empty()),
                        builder));
        String row = instance.key().statusRow();
        builder.expect(row, resources.view().get(row).map(StoreRow::modRevision).orElse(0L));
        instance.status()
                .map(InstanceStatus::node)
                .filter(node -> !node.isEmpty())
                .ifPresent(node -> VolumeAttachments.requireUsable(resources, found, node));
        return CommandPlan.of(
                builder, found.resource().key(), "name %s, instance %s".formatted(found.name(), instance.name()));
    }
}
