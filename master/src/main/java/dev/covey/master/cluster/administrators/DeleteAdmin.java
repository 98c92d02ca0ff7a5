package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.AdminSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Deletes an administrator and closes their sessions.
 *
 * @param admin id or name
 * @param revision the expected revision, if any
 */
public record DeleteAdmin(String admin, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.ADMIN;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<AdminSpec, NoStatus> old = context.resources().find(Type.ADMIN, admin);
        CommandPreconditions.revision(old, revision);
        TransactionBuilder builder = context.newTransaction();
        AdminRules.notTheLast(builder, context, old);
        builder.delete(old);
        AdminRules.endSessions(builder, context, old.id(), "");
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
