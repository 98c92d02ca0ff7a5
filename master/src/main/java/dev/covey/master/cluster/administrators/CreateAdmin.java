package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;

/**
 * Creates an administrator.
 *
 * @param mustChange true if the password was chosen for, not by, the administrator
 */
public record CreateAdmin(String name, AccessRole role, String passwordHash, boolean mustChange) implements Command {

    @Override
    public Kind kind() {
        return Kind.ADMIN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ResourceMeta meta = context.newMeta(name);
        return CommandPlan.of(
                context.newTransaction().create(meta, new AdminSpec(role, passwordHash, mustChange)),
                new Key(Kind.ADMIN, meta.id()),
                "name " + name + ", role " + role);
    }

    /** Omits the hash. */
    @Override
    public String toString() {
        return "CreateAdmin[" + name + "]";
    }
}
