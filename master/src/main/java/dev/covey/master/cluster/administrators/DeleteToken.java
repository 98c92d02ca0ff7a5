package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.TokenSpec;
import dev.covey.model.Type;

/**
 * Deletes an API token, which stops working.
 *
 * @param token id or name
 */
public record DeleteToken(String token) implements Command {

    @Override
    public Kind kind() {
        return Kind.TOKEN;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<TokenSpec, NoStatus> old = context.resources().find(Type.TOKEN, token);
        return CommandPlan.of(
                context.newTransaction()
                        .delete(old)
                        .delete(SecretIndex.TOKEN.row(old.spec().tokenHash())),
                old.key(),
                "name " + old.name());
    }
}
