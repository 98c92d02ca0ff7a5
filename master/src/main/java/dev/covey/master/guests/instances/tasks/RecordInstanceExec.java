package dev.covey.master.guests.instances.tasks;

import dev.covey.master.guests.instances.WorkerInstanceCheck;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.runtime.resource.TimeOrderedIds;

/**
 * Records an event and an audit entry before a command is run in an instance.
 *
 * @param instance id or name
 * @param program what is run; never its arguments, which may be secrets
 */
public record RecordInstanceExec(String instance, String program) implements Command {

    private static final int LONGEST = 100;

    /** Sanitizes and truncates the program name. */
    public RecordInstanceExec {
        String plain = program.replaceAll("[^ -~]", "?");
        program = plain.substring(0, Math.min(plain.length(), LONGEST));
    }

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "enter";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<InstanceSpec, InstanceStatus> in = context.resources().find(GuestKinds.INSTANCE, instance);
        WorkerInstanceCheck.expect(in);
        EventSpec event = new EventSpec(
                EventSpec.Severity.NOTICE,
                "instance_entered",
                in.key().toString(),
                "%s runs %s in instance '%s'.".formatted(context.actor().name(), program, in.name()));
        return CommandPlan.of(
                context.newTransaction().event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event),
                in.key(),
                "name %s, program %s".formatted(in.name(), program));
    }
}
