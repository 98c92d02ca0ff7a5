package dev.covey.master.vpn;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InboundSpec;
import dev.covey.model.InboundStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.RouteSpec;
import dev.covey.model.RouteStatus;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.OptionalLong;

/**
 * Deletes a route that no elastic cluster serves; its inbounds stay, without a route. Users that may use this route
 * only keep that restriction, so they get nothing rather than everything.
 *
 * @param route id or name
 * @param revision the expected revision, if any
 */
public record DeleteRoute(String route, OptionalLong revision) implements Command {

    /** With the route's own rows and the audit this stays below what one transaction takes. */
    private static final int MAX_AT_ONCE = 100;

    @Override
    public Kind kind() {
        return Kind.ROUTE;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<RouteSpec, RouteStatus> old = context.resources().find(Type.ROUTE, route);
        CommandPreconditions.revision(old, revision);
        CommandPreconditions.unlocked(context.resources());
        mustBeUnneeded(context.resources(), old);
        List<Resource<InboundSpec, InboundStatus>> members = context.resources().list(Type.INBOUND).stream()
                .filter(i -> i.spec().route().equals(old.id()))
                .toList();
        TransactionBuilder builder = context.newTransaction();
        members.stream()
                .limit(MAX_AT_ONCE)
                .forEach(i -> builder.update(i, i.spec().inRoute("")));
        String detail = "name " + old.name() + ", inbounds " + members.size();
        if (members.size() > MAX_AT_ONCE) {
            return CommandPlan.of(builder, old.key(), detail).partial();
        }
        builder.delete(old).expectUnchanged(Key.specPrefix(Kind.INBOUND));
        return CommandPlan.of(builder, old.key(), detail);
    }

    /** Rejects deleting a route that an elastic cluster needs for new inbounds. */
    private static void mustBeUnneeded(Resources resources, Resource<RouteSpec, RouteStatus> route) {
        resources.list(Type.CLUSTER).stream()
                .filter(cluster -> cluster.spec()
                        .elastic()
                        .flatMap(ElasticSpec::vpn)
                        .filter(vpn -> vpn.route().equals(route.id()))
                        .isPresent())
                .findFirst()
                .ifPresent(cluster -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Route '%s' is served by cluster '%s'. Delete that first."
                                    .formatted(route.name(), cluster.name()));
                });
    }
}
