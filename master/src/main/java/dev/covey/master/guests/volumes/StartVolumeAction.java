package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;

/**
 * Starts an operation on a volume.
 *
 * @param id that the operation will have
 * @param volume id or name
 * @param snapshot its name; empty if the action has none
 */
record StartVolumeAction(String id, VolumeAction what, String volume, String snapshot) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        PlacedVolume found = PlacedVolume.find(context.resources(), volume);
        CommandPlan plan = new StartOperation(
                        id, what.type(), found.name(), new VolumeAction.Parameters(found.id(), snapshot))
                .plan(context);
        what.check(context.resources(), found, snapshot, plan.builder());
        return plan;
    }
}
