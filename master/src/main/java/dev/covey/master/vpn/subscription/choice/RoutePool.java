package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.RouteSpec;
import java.util.List;

/**
 * A route and the inbounds that subscriptions choose from.
 *
 * @param route its id
 * @param name the route's name
 * @param candidates all inbounds, ordered by id
 * @param live those that can be offered now
 */
public record RoutePool(
        String route,
        String name,
        RouteSpec.Algorithm algorithm,
        List<InboundCandidate> candidates,
        List<InboundCandidate> live) {

    /** Copies the lists. */
    public RoutePool {
        candidates = List.copyOf(candidates);
        live = List.copyOf(live);
    }

    static RoutePool of(String route, String name, RouteSpec.Algorithm algorithm, List<InboundCandidate> candidates) {
        return new RoutePool(
                route,
                name,
                algorithm,
                candidates,
                candidates.stream().filter(InboundCandidate::live).toList());
    }
}
