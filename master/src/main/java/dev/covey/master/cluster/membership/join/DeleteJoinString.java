package dev.covey.master.cluster.membership.join;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.JoinStringSpec;
import dev.covey.model.cluster.nodes.JoinStringStatus;

/**
 * Revokes a join string. Nodes that joined with it are unaffected.
 *
 * @param joinString id or name
 */
public record DeleteJoinString(String joinString) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.JOIN_STRING;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<JoinStringSpec, JoinStringStatus> old = context.resources().find(CoreKinds.JOIN_STRING, joinString);
        return CommandPlan.of(context.newTransaction().delete(old), old.key(), "name " + old.name());
    }
}
