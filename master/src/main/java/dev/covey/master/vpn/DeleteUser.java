package dev.covey.master.vpn;

import dev.covey.master.platform.auth.SecretIndex;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import java.util.OptionalLong;

/**
 * Deletes a user; its number is not given out again.
 *
 * @param user id or name
 * @param revision the expected revision, if any
 */
public record DeleteUser(String user, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.USER;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<UserSpec, UserStatus> old = context.resources().find(Type.USER, user);
        CommandPreconditions.revision(old, revision);
        return CommandPlan.of(
                context.newTransaction()
                        .delete(old)
                        .delete(SecretIndex.SUBSCRIPTION.row(old.spec().subscriptionHash())),
                old.key(),
                "name " + old.name());
    }
}
