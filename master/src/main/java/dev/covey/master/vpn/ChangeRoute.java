package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.RouteSpec;
import dev.covey.model.RouteStatus;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Changes a route; absent fields are unchanged.
 *
 * @param route id or name
 * @param revision the expected revision, if any
 */
public record ChangeRoute(
        String route,
        OptionalLong revision,
        Optional<String> name,
        Optional<RouteSpec.Algorithm> algorithm,
        LabelPatch labels)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.ROUTE;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<RouteSpec, RouteStatus> old = context.resources().find(Type.ROUTE, route);
        CommandPreconditions.revision(old, revision);
        CommandPreconditions.unlocked(context.resources());
        RouteSpec spec = new RouteSpec(algorithm.orElse(old.spec().algorithm()));
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(old.spec()) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        return CommandPlan.of(builder, old.key(), "name " + next.name());
    }
}
