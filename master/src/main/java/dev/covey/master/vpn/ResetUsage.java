package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Sets the usage of a user to 0: what is counted so far no longer counts against the limit.
 *
 * @param user id or name
 */
public record ResetUsage(String user) implements Command {

    @Override
    public Kind kind() {
        return Kind.USER;
    }

    @Override
    public String verb() {
        return "reset";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<UserSpec, UserStatus> old = context.resources().find(Type.USER, user);
        UserSpec was = old.spec();
        long counted = UsageCounter.of(context.resources().view(), was.number()).weighted();
        UserSpec spec = was.withUsageOffset(counted);
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(was)) {
            builder.update(old, spec);
        }
        return CommandPlan.of(builder, old.key(), "usage at " + counted + " bytes");
    }
}
