package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.MemberRequest.MemberAction;
import dev.covey.model.Type;

/**
 * Restarts a member once it is drained.
 *
 * @param instance id
 */
public record RestartMember(String instance) implements Command {

    @Override
    public Kind kind() {
        return Kind.INSTANCE;
    }

    @Override
    public String verb() {
        return "restart";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var member = context.resources().require(Type.INSTANCE, instance);
        MemberRequests.requireInService(member);
        if (!member.spec().wantsToRun()) {
            throw CommandPreconditions.conflict("stopped", "The instance is stopped. Start it instead.");
        }
        InstanceSpec next = MemberRequests.requesting(member.spec(), MemberAction.RESTART, context);
        return CommandPlan.of(context.newTransaction().update(member, next), member.key(), "name " + member.name());
    }
}
