package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.placement.VolumeDecision;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;

/**
 * Lets a singleton start from replicas that {@code FailoverCheck} has refused. The consent applies only to the current
 * loss of its worker. The writes that the replicas lack stay on that worker, in separate volumes.
 *
 * @param instance id or name
 */
public record AcceptFailover(String instance) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "failover";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        Resource<WorkerInstanceSpec, InstanceStatus> found = resources.find(GuestKinds.WORKER_INSTANCE, instance);
        List<PlacedVolume> blocked = SharingGroup.of(resources, found).volumes().stream()
                .filter(volume -> !volume.isUnverified(resources.view()))
                .filter(volume -> volume.resource()
                        .status()
                        .filter(status -> status.state() == VolumeStatus.State.BLOCKED)
                        .isPresent())
                .toList();
        if (blocked.isEmpty()) {
            throw CommandPreconditions.conflict(
                    "not_blocked",
                    "Instance '%s' does not wait because of an old replica. See its state with 'covey instance show'."
                            .formatted(found.name()));
        }
        TransactionBuilder builder = context.newTransaction();
        blocked.forEach(volume ->
                new VolumeDecision("", resources.view().incarnation()).write(resources.view(), volume, builder));
        return CommandPlan.of(builder, found.key(), "name " + found.name());
    }
}
