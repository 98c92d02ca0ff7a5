package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.VolumeDecision;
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
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Chooses the copy from which a volume continues after a restore of the cluster. The other copies are kept.
 *
 * @param volume id or name
 */
public record RecoverVolume(String volume, RecoverVolumeRequest request) implements Command {

    /**
     * The request to choose a copy.
     *
     * @param from The worker whose copy the volume continues from.
     */
    public record RecoverVolumeRequest(String from) {}

    @Override
    public Kind kind() {
        return GuestKinds.VOLUME;
    }

    @Override
    public String verb() {
        return "recover";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resources resources = context.resources();
        PlacedVolume found = PlacedVolume.find(resources, volume);
        if (!found.isUnverified(resources.view())) {
            throw CommandPreconditions.conflict(
                    "not_in_doubt",
                    "Volume '%s' needs no recovery: the cluster knows its newest copy.".formatted(found.name()));
        }
        Resource<NodeSpec, NodeStatus> node = resources.find(CoreKinds.NODE, request.from());
        NewestCopy copies = new NewestCopy(resources, found);
        if (!copies.isOn(node.id())) {
            throw CommandPreconditions.conflict(
                    "no_copy",
                    "Worker '%s' has reported no copy of volume '%s'. %s"
                            .formatted(node.name(), found.name(), copies.describeCopies()));
        }
        TransactionBuilder builder = context.newTransaction();
        new VolumeDecision(node.id(), resources.view().incarnation()).write(resources.view(), found, builder);
        return CommandPlan.of(builder, found.resource().key(), "name %s, from %s".formatted(found.name(), node.name()));
    }
}
