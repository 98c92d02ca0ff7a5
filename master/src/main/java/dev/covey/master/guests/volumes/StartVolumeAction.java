package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;

/**
 * Starts an operation on a volume, or on all volumes of an instance.
 *
 * @param id that the operation will have
 * @param asked names its volume or instance by id or name
 */
record StartVolumeAction(String id, VolumeAction what, VolumeAction.Parameters asked) implements Command {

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
        Resources resources = context.resources();
        boolean ofInstance = asked.instance().isPresent();

        Resource<?, ?> subject = ofInstance
                ? resources.find(GuestKinds.WORKER_INSTANCE, asked.instance().get())
                : PlacedVolume.findLive(resources, asked.volume()).resource();
        var parameters = new VolumeAction.Parameters(
                ofInstance ? "" : subject.id(),
                asked.snapshot(),
                asked.instance().map(_ -> subject.id()));
        CommandPlan plan = new StartOperation(id, what.type(), subject.name(), parameters).plan(context);
        var _ = what.check(resources, parameters, plan.builder());
        return plan;
    }
}
