package dev.covey.master.guests.volumes;

import dev.covey.master.guests.instances.MemberRequests;
import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Detaches a volume from its instances. A container must be stopped, because a running one keeps its mounts.
 *
 * @param volume id or name
 */
public record DetachVolume(String volume) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "detach";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        PlacedVolume found = PlacedVolume.find(context.resources(), volume);
        TransactionBuilder builder = context.newTransaction();
        var users = found.users(context.resources());
        users.forEach(instance -> {
            MemberRequests.requireStandalone(context.resources(), instance);
            InstanceOptions options = instance.spec().options();
            if (options.rootVolume().equals(Optional.of(found.id()))) {
                throw CommandPreconditions.conflict(
                        "root_volume",
                        "Instance '%s' boots from '%s'. Only a data volume can be detached."
                                .formatted(instance.name(), found.name()));
            }
            InstanceMigration.requireNone(context.resources(), instance, builder);
            requireStoppedIfContainer(instance);
            List<VolumeMount> others = options.volumes().stream()
                    .filter(mount -> !mount.volume().equals(found.id()))
                    .toList();
            builder.update(instance, instance.spec().with(options.withVolumes(others)));
        });
        if (!users.isEmpty()) {
            builder.update(found.resource(), VolumeAttachments.detached(context.resources(), found, ""));
        }
        return CommandPlan.of(builder, found.resource().key(), "name " + found.name());
    }

    /** Otherwise the volume could be deleted while the container still writes to it. */
    private static void requireStoppedIfContainer(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        boolean mayRun = instance.status()
                .filter(status -> !status.node().isEmpty()
                        && (instance.spec().running() || status.state() != InstanceStatus.State.STOPPED))
                .isPresent();
        if (mayRun && instance.spec().options().machine().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_stopped",
                    "Container '%1$s' is running and has the volume mounted. Run 'covey instance stop %2$s'."
                            .formatted(instance.name(), ShellWords.lastArgument(instance.name())));
        }
    }
}
