package dev.covey.master.vpn.subscription.choice;

import dev.covey.model.Resource;
import dev.covey.model.vpn.RouteSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 * @param name the route's name, or that of one of its locations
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

    /** Returns the pools of a route: one, or with the algorithm {@code all} one for each location. */
    static Stream<RoutePool> allOf(Resource<RouteSpec, ?> route, List<InboundCandidate> candidates) {
        if (route.spec().algorithm() != RouteSpec.Algorithm.ALL) {
            return Stream.of(of(route.id(), route.name(), route.spec().algorithm(), candidates));
        }
        Map<InboundCandidate.Location, List<InboundCandidate>> locations = new LinkedHashMap<>();
        Map<String, InboundCandidate.Location> firstOnNode = new HashMap<>();
        // Fallbacks come last. One that names no known location joins the first location on its worker.
        for (InboundCandidate candidate : candidates.stream()
                .sorted(Comparator.comparing(InboundCandidate::fallback))
                .toList()) {
            candidate.byLocation().forEach((location, part) -> {
                var first = firstOnNode.computeIfAbsent(part.node(), _ -> location);
                boolean joins = !part.fallback().isEmpty() && !locations.containsKey(location);
                locations
                        .computeIfAbsent(joins ? first : location, _ -> new ArrayList<>())
                        .add(part);
            });
        }
        return locations.entrySet().stream()
                .map(each -> of(route.id(), each.getKey().name(), RouteSpec.Algorithm.LEAST_LOADED, each.getValue()));
    }

    /** Returns its place in apps, which is the first place of any of its inbounds. */
    int position() {
        return stacks().flatMap(pool -> pool.candidates().stream())
                .flatMap(candidate -> candidate.targets().stream())
                .mapToInt(target -> target.listing().position())
                .filter(position -> position > 0)
                .min()
                .orElse(Integer.MAX_VALUE);
    }

    private static List<InboundCandidate> liveAmong(List<InboundCandidate> all) {
        return all.stream().filter(InboundCandidate::live).toList();
    }

    /** Returns this pool and its fallbacks. A user gets one inbound of each. */
    public Stream<RoutePool> stacks() {
        return Stream.concat(Stream.of(this), fallbacks.stream());
    }
}
