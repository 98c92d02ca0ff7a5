package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.AccessRole;
import dev.covey.model.AdminSpec;
import dev.covey.model.Kind;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Updates an administrator; absent fields are unchanged.
 *
 * @param admin id or name
 * @param revision the expected revision, if any
 */
public record ChangeAdmin(String admin, OptionalLong revision, Optional<String> name, Optional<AccessRole> role)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.ADMIN;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<AdminSpec, NoStatus> old = context.resources().find(Type.ADMIN, admin);
        CommandPreconditions.revision(old, revision);
        AdminSpec was = old.spec();
        AdminSpec spec = new AdminSpec(role.orElse(was.role()), was.passwordHash(), was.mustChangePassword());
        ResourceMeta meta = old.meta().named(name.orElse(old.name()));
        TransactionBuilder builder = context.newTransaction();
        if (spec.equals(was) && meta.equals(old.meta())) {
            return CommandPlan.of(builder, old.key(), "nothing");
        }
        if (spec.role() != AccessRole.ADMIN) {
            AdminRules.notTheLast(builder, context, old);
        }
        builder.update(old, meta.next(), spec);
        return CommandPlan.of(builder, old.key(), "name " + meta.name() + ", role " + spec.role());
    }
}
