package dev.covey.master.guests.instances;

import dev.covey.master.guests.instances.status.OwnDiskSearch;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Chooses the worker on which an instance continues after a restore of the cluster. The choice is either the worker
 * that has the instance's disk, or the instance's old worker, which starts it with a new or outdated disk. If the
 * instance leaves its old worker, any outdated copy of the disk there is deleted.
 *
 * @param instance id or name
 */
public record RecoverInstance(String instance, RecoverInstanceRequest request) implements Command {

    /**
     * The request to choose a worker.
     *
     * @param from The worker that has the instance's disk, or its own worker to start it with a new or outdated disk.
     */
    public record RecoverInstanceRequest(String from) {}

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "recover";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        Resource<WorkerInstanceSpec, InstanceStatus> found = resources.find(GuestKinds.WORKER_INSTANCE, instance);
        if (!OwnDiskSearch.isInDoubt(resources, found)) {
            throw CommandPreconditions.conflict(
                    "not_in_doubt",
                    "Instance '%s' does not wait for its own disk. See its state with 'covey instance show'."
                            .formatted(found.name()));
        }
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, request.from());
        InstanceStatus status = found.status().orElseThrow();
        if (!node.id().equals(status.node()) && !new OwnDiskSearch(resources).isOn(found.id(), node.id())) {
            throw CommandPreconditions.conflict(
                    "no_copy",
                    "Worker '%s' has reported no disk of instance '%s'.".formatted(node.name(), found.name()));
        }
        TransactionBuilder builder = context.newTransaction();
        InstanceMigration.requireNone(resources, found, builder);
        var choice = new OwnDiskSearch.DiskChoice(node.id(), resources.view().incarnation());
        builder.put(OwnDiskSearch.CHOICE_PREFIX + found.id(), choice);
        return CommandPlan.of(builder, found.key(), "name %s, from %s".formatted(found.name(), node.name()));
    }
}
