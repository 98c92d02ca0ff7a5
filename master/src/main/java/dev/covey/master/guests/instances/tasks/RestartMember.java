package dev.covey.master.guests.instances.tasks;

import dev.covey.master.guests.instances.MemberRequests;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.MemberRequest.MemberAction;

/**
 * Restarts a member once it is drained.
 *
 * @param instance id
 */
public record RestartMember(String instance) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "restart";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var member = context.resources().require(GuestKinds.INSTANCE, instance);
        MemberRequests.requireInService(member);
        if (!member.spec().wantsToRun()) {
            throw CommandPreconditions.conflict("stopped", "The instance is stopped. Start it instead.");
        }
        InstanceSpec next = MemberRequests.requesting(member.spec(), MemberAction.RESTART, context);
        return CommandPlan.of(context.newTransaction().update(member, next), member.key(), "name " + member.name());
    }
}
