package dev.covey.master.vpn.routes;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.vpn.inbounds.VpnDeletionPlanner;
import dev.covey.model.DisplayNames;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/** Routes, the named pools of inbounds. */
public final class RouteKind {

    /** With the route's own rows and the audit entry, this many inbounds fit into one transaction. */
    private static final int MAX_AT_ONCE = 100;

    private RouteKind() {}

    /** Returns the declaration. */
    public static ResourceKind<RouteSpec, RouteStatus> declare() {
        return ResourceKind.of(VpnKinds.ROUTE, RouteView.class, RouteView::of)
                .live()
                .openToResellers()
                .settings(ResourceSettings.of(RouteSpec.class)
                        .check((_, change) -> CommandPreconditions.unlocked(change.resources())))
                .refersTo(VpnKinds.SPLIT_LIST, RouteSpec::splitList)
                .delete("Deletes a route. Its inbounds are kept, without a route.", RouteKind::delete)
                .deletionPlan((route, views) -> new VpnDeletionPlanner(views.resources(), views.metrics()).route(route))
                .columns(
                        "Manages routes (pools of inbounds).",
                        Column.of("Algorithm", "algorithm"),
                        Column.text("Split", "{split}[ {splitListName}]"),
                        Column.of("Inbounds", "status.inbounds"),
                        Column.of("Live", "status.live"),
                        Column.of("Online", "online"));
    }

    /**
     * A route as the API returns it.
     *
     * @param online The users seen on its inbounds within the last minute, each counted once.
     */
    public record RouteView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields RouteSpec spec,
            String splitListName,
            List<String> inbounds,
            int online,
            RouteStatus status) {

        /** Builds the view of a stored resource. */
        public static RouteView of(Resource<?, ?> resource, RouteSpec spec, ViewContext context) {
            var inbounds = members(context.resources(), resource);
            long active = inbounds.stream()
                    .flatMap(each -> each.status().stream())
                    .filter(status -> status.state() == InboundStatus.State.ACTIVE)
                    .count();
            return new RouteView(
                    ResourceHeader.of(resource, context),
                    spec,
                    context.name(VpnKinds.SPLIT_LIST, spec.splitList()),
                    inbounds.stream().map(Resource::id).toList(),
                    context.metrics()
                            .onlineOn(inbounds.stream().map(Resource::id).toList()),
                    resource.status().map(RouteStatus.class::cast).orElse(new RouteStatus(inbounds.size(), (int)
                            active)));
        }
    }

    public static List<String> names(List<String> ids, ViewContext context) {
        return ids.stream()
                .map(route -> context.name(VpnKinds.ROUTE, route))
                .map(name -> name.isEmpty() ? DisplayNames.DELETED : name)
                .toList();
    }

    static List<Resource<InboundSpec, InboundStatus>> members(Resources resources, Resource<?, ?> route) {
        return resources.list(VpnKinds.INBOUND).stream()
                .filter(inbound -> inbound.spec().route().equals(route.id()))
                .toList();
    }

    /** Users who may use only this route keep that restriction, so they get nothing rather than everything. */
    private static CommandPlan delete(Resource<RouteSpec, RouteStatus> route, ResourceChange change) {
        CommandPreconditions.unlocked(change.resources());
        var members = members(change.resources(), route);
        members.stream()
                .limit(MAX_AT_ONCE)
                .forEach(each -> change.builder().update(each, each.spec().inRoute("")));
        CommandPlan plan = change.plan("name " + route.name() + ", inbounds " + members.size());
        if (members.size() > MAX_AT_ONCE) {
            return plan.partial();
        }
        change.builder().delete(route).expectUnchanged(Key.specPrefix(VpnKinds.INBOUND));
        return plan;
    }
}
