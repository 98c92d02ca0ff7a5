package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.RouteSpec;

/** Creates a route without inbounds. */
public record CreateRoute(String name, RouteSpec.Algorithm algorithm) implements Command {

    @Override
    public Kind kind() {
        return Kind.ROUTE;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        CommandPreconditions.unlocked(context.resources());
        ResourceMeta meta = context.newMeta(name);
        return CommandPlan.of(
                context.newTransaction().create(meta, new RouteSpec(algorithm)),
                new Key(Kind.ROUTE, meta.id()),
                "name " + name);
    }
}
