package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.vpn.RouteSpec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A route and the inbounds that subscriptions choose from.
 *
 * @param route its id
 * @param name the route's name
 * @param candidates all inbounds but the fallbacks, ordered by id
 * @param live those that can be offered now
 * @param fallbacks one pool for each protocol and transport among the route's fallbacks
 */
public record RoutePool(
        String route,
        String name,
        RouteSpec.Algorithm algorithm,
        List<InboundCandidate> candidates,
        List<InboundCandidate> live,
        List<RoutePool> fallbacks) {

    /** Copies the lists. */
    public RoutePool {
        candidates = List.copyOf(candidates);
        live = List.copyOf(live);
        fallbacks = List.copyOf(fallbacks);
    }

    static RoutePool of(String route, String name, RouteSpec.Algorithm algorithm, List<InboundCandidate> candidates) {
        Map<String, List<InboundCandidate>> byWay =
                new TreeMap<>(candidates.stream().collect(Collectors.groupingBy(InboundCandidate::fallback)));
        List<InboundCandidate> usual = Objects.requireNonNullElse(byWay.remove(""), List.of());
        List<RoutePool> fallbacks = byWay.values().stream()
                .map(way -> new RoutePool(route, name, algorithm, way, liveAmong(way), List.of()))
                .toList();
        return new RoutePool(route, name, algorithm, usual, liveAmong(usual), fallbacks);
    }

    private static List<InboundCandidate> liveAmong(List<InboundCandidate> all) {
        return all.stream().filter(InboundCandidate::live).toList();
    }

    /** Returns this pool and its fallbacks. A user gets one inbound of each. */
    public Stream<RoutePool> stacks() {
        return Stream.concat(Stream.of(this), fallbacks.stream());
    }
}
