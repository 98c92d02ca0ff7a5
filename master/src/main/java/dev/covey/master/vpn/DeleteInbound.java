package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;

/**
 * Deletes an inbound.
 *
 * @param inbound id or name
 */
public record DeleteInbound(String inbound) implements Command {

    @Override
    public Kind kind() {
        return Kind.INBOUND;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<InboundSpec, InboundStatus> old = context.resources().find(Type.INBOUND, inbound);
        CommandPreconditions.unlocked(context.resources());
        return CommandPlan.of(context.newTransaction().delete(old), old.key(), "name " + old.name());
    }
}
