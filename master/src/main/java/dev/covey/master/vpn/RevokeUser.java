package dev.covey.master.vpn;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Gives a user a new credential and a new subscription token; the old ones stop working.
 *
 * @param user id or name
 */
public record RevokeUser(String user, StoreSealer seals) implements Command {

    @Override
    public Kind kind() {
        return Kind.USER;
    }

    @Override
    public String verb() {
        return "revoke";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<UserSpec, UserStatus> old = context.resources().find(Type.USER, user);
        UserSpec was = old.spec();
        UserSecrets secrets = UserSecrets.make(old.key(), seals, context.ids());
        UserSpec spec = was.withSecrets(secrets.credential(), secrets.token(), secrets.hash());
        TransactionBuilder builder = context.newTransaction();
        builder.update(old, spec);
        builder.delete(SecretIndex.SUBSCRIPTION.row(was.subscriptionHash()));
        builder.put(SecretIndex.SUBSCRIPTION.put(secrets.hash(), old.id()));
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
