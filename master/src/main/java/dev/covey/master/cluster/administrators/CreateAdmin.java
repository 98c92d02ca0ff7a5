package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;

/** Creates an administrator. */
public record CreateAdmin(String name, AdminSpec spec) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.ADMIN;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ResourceMeta meta = context.newMeta(name);
        return CommandPlan.of(
                context.newTransaction().create(meta, spec),
                new Key(CoreKinds.ADMIN, meta.id()),
                "name " + name + ", role " + spec.role());
    }

    /** Omits the hash. */
    @Override
    public String toString() {
        return "CreateAdmin[" + name + "]";
    }
}
