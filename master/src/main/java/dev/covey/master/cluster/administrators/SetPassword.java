package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/**
 * Sets an administrator's password and closes their sessions.
 *
 * @param admin id or name
 * @param mustChange true if somebody else chose the password. The command then also removes the administrator's second
 *     factor, tokens and join strings, because an intruder may have created them.
 * @param keep id of a session to keep open
 */
public record SetPassword(String admin, String passwordHash, boolean mustChange, Optional<String> keep)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.ADMIN;
    }

    @Override
    public String verb() {
        return "password";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<AdminSpec, NoStatus> old = context.resources().find(CoreKinds.ADMIN, admin);
        AdminRules.requireLocal(old, "password");
        TransactionBuilder builder = context.newTransaction();
        if (mustChange && !AdminRules.endAccess(builder, context, old.id())) {
            return CommandPlan.of(builder, old.key(), "name " + old.name()).partial();
        }
        builder.update(
                old,
                new AdminSpec(
                        old.spec().role(),
                        passwordHash,
                        mustChange,
                        old.spec().totp().filter(_ -> !mustChange),
                        Optional.empty(),
                        old.spec().quota()));
        if (!mustChange) {
            AdminRules.endSessions(builder, context, old.id(), keep.orElse(""));
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }

    /** Omits the hash. */
    @Override
    public String toString() {
        return "SetPassword[" + admin + "]";
    }
}
