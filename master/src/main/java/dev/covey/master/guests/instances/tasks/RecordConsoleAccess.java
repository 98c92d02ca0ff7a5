package dev.covey.master.guests.instances.tasks;

import dev.covey.master.guests.instances.WorkerInstanceCheck;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TimeOrderedIds;

/**
 * Records an event and an audit entry before a virtual machine's console is opened.
 *
 * @param instance id or name
 * @param vnc whether it is the graphical console
 */
record RecordConsoleAccess(String instance, boolean vnc) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "console";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var found = context.resources().find(GuestKinds.INSTANCE, instance);
        WorkerInstanceCheck.expect(found);
        if (!InstanceShape.isMachine(
                context.resources(), found.spec().onWorker().orElseThrow())) {
            throw CommandPreconditions.conflict(
                    "not_a_machine",
                    "'%1$s' is a container, and only virtual machines have a console. Use 'covey instance exec %2$s'."
                            .formatted(found.name(), ShellWords.lastArgument(found.name())));
        }
        String console = vnc ? "graphical" : "serial";
        EventSpec event = new EventSpec(
                EventSpec.Severity.NOTICE,
                "instance_entered",
                found.key().toString(),
                "%s opens the %s console of instance '%s'."
                        .formatted(context.actor().name(), console, found.name()));
        return CommandPlan.of(
                context.newTransaction().event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event),
                found.key(),
                "name %s, %s".formatted(found.name(), console));
    }
}
