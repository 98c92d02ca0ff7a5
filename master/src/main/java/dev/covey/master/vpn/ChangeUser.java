package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.OptionalLong;

/**
 * Changes a user.
 *
 * @param user id or name
 * @param revision the expected revision, if any
 */
public record ChangeUser(String user, OptionalLong revision, UserInput input) implements Command {

    @Override
    public Kind kind() {
        return Kind.USER;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<UserSpec, UserStatus> old = context.resources().find(Type.USER, user);
        CommandPreconditions.revision(old, revision);
        UserSpec was = old.spec();
        UserSpec spec = new UserSpec(
                was.number(),
                input.enabled().orElse(was.enabled()),
                input.dataLimitBytes().orElse(was.dataLimitBytes()),
                was.usedOffsetBytes(),
                input.expiry(was.expiresAt()),
                input.routeIds(context.resources()).orElse(was.routes()),
                input.note().orElse(was.note()),
                was.credential(),
                was.subscription(),
                was.subscriptionHash());
        ResourceMeta meta = old.meta();
        ResourceMeta next = input.labels().of(meta.named(input.name().orElse(meta.name())));
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(was) || !next.equals(meta)) {
            builder.update(old, next.next(), spec);
        }
        return CommandPlan.of(builder, old.key(), "name " + next.name());
    }
}
