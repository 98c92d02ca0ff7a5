package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Closes an administrator's login session.
 *
 * @param id hex SHA-256 of the cookie's value
 */
public record CloseSession(String id) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.SESSION;
    }

    @Override
    public String verb() {
        return "close";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        TransactionBuilder builder = context.newTransaction();
        context.resources().get(CoreKinds.SESSION, id).ifPresent(builder::delete);
        return CommandPlan.of(builder, new Key(CoreKinds.SESSION, id), "signed out");
    }
}
