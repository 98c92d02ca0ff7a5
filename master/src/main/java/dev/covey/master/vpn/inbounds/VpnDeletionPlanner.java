package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.vpn.imported.CachedEntries;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.RouteSpec;
import dev.covey.model.vpn.RouteStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what deleting inbounds or a route means for users, without changing anything. */
public record VpnDeletionPlanner(Resources resources, ClusterMetrics metrics) {
    PlanView inbound(Resource<InboundSpec, InboundStatus> inbound) {
        var going = List.of(inbound);
        return PlanView.deletion(
                going,
                Stream.concat(emptiedRoutes(going), disconnectedUsers(going)).toList());
    }

    public PlanView route(Resource<RouteSpec, RouteStatus> route) {
        List<String> effects = new ArrayList<>();
        long inbounds = resources.list(VpnKinds.INBOUND).stream()
                .filter(i -> i.spec().route().equals(route.id()))
                .count();
        if (inbounds > 0) {
            effects.add(PluralForms.count(inbounds, "inbound stays", "inbounds stay")
                    + " without a route, hidden from users.");
        }
        long users = resources.stream(VpnKinds.USER)
                .filter(u -> u.spec().settings().routes().equals(List.of(route.id())))
                .count();
        if (users > 0) {
            effects.add(PluralForms.count(users, "user") + " may use this route only and will be left with none.");
        }
        resources.stream(VpnKinds.PLAN)
                .filter(plan -> plan.spec().routes().contains(route.id()))
                .forEach(plan -> effects.add((plan.spec().routes().size() == 1
                                ? "Plan '%s' has no other route, so its new users get no server."
                                : "Plan '%s' loses this route.")
                        .formatted(plan.name())));
        resources.stream(VpnKinds.EXIT)
                .filter(exit -> exit.spec().settings().routes().equals(List.of(route.id())))
                .forEach(exit -> effects.add(
                        "Exit '%s' has no other route, so it takes no more traffic.".formatted(exit.name())));
        return PlanView.deletion(List.of(route), effects);
    }

    Stream<String> emptiedRoutes(List<Resource<InboundSpec, InboundStatus>> going) {
        Set<String> ids = going.stream().map(Resource::id).collect(Collectors.toSet());
        Set<String> left = resources.list(VpnKinds.INBOUND).stream()
                .filter(i -> !ids.contains(i.id()))
                .map(i -> i.spec().route())
                .collect(Collectors.toSet());
        return going.stream()
                .map(i -> i.spec().route())
                .filter(route -> !route.isEmpty() && !left.contains(route))
                .distinct()
                .flatMap(route -> resources.get(VpnKinds.ROUTE, route).stream())
                .map(route -> "Route '" + route.name() + "' becomes empty.");
    }

    Stream<String> disconnectedUsers(List<Resource<InboundSpec, InboundStatus>> going) {
        int online = metrics.onlineOn(going.stream().map(Resource::id).toList());
        return Stream.concat(
                online > 0 ? Stream.of(online + " connected users are disconnected.") : Stream.empty(),
                going.stream().flatMap(inbound -> CachedEntries.ofDeletion(inbound, resources)));
    }

    Stream<String> brokenExits(List<Resource<InboundSpec, InboundStatus>> going) {
        return resources.stream(VpnKinds.EXIT)
                .filter(exit -> going.stream()
                        .map(Resource::id)
                        .anyMatch(exit.spec().settings().inbound()::equals))
                .map(exit -> "Exit '" + exit.name() + "' loses its inbound and goes down.");
    }
}
