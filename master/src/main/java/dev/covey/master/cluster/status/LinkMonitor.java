package dev.covey.master.cluster.status;

import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about the masters' network links, based on the reports of all agents. It raises one warning for each link
 * number that is down while another network link is in use. For one thread and one leader term.
 */
final class LinkMonitor {

    /** A network link must be down at two checks, because a restarted master's links come up one after the other. */
    private static final Duration DOWN_FOR = Duration.ofSeconds(4);

    /** A new active master has no reports until the agents have found it. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    private static final Pattern WARNING = Pattern.compile("link([0-7]) is down, .*");

    /** One node's view of one network link of a master; {@code inUse} is the link that works instead. */
    private record LinkPath(String observer, String master, int link, boolean reachable, Optional<Integer> inUse) {
        boolean isDown() {
            return !reachable && inUse.isPresent();
        }
    }

    private final Map<LinkPath, Long> downSince = new HashMap<>();
    private OptionalLong since = OptionalLong.empty();
    private List<LinkPath> paths = List.of();

    /** Returns the link number that a warning is about, if it is one of these warnings. */
    static Optional<Integer> link(String warning) {
        Matcher matcher = WARNING.matcher(warning);
        return matcher.matches() ? Optional.of(Integer.parseInt(matcher.group(1))) : Optional.empty();
    }

    /** Returns the warnings, given the cluster's previous ones. */
    List<String> warnings(
            List<Resource<NodeSpec, NodeStatus>> nodes, List<NodeMetrics> reports, List<String> before, long now) {
        since = OptionalLong.of(reports.isEmpty() ? now : since.orElse(now));
        Map<String, Resource<NodeSpec, NodeStatus>> byId =
                nodes.stream().collect(Collectors.toMap(Resource::id, Function.identity()));
        paths = reports.stream().flatMap(report -> paths(report, byId)).toList();
        downSince.keySet().retainAll(new HashSet<>(paths));
        paths.stream().filter(LinkPath::isDown).forEach(path -> downSince.putIfAbsent(path, now));
        Map<Integer, String> warnings = new TreeMap<>();
        boolean settling = now - since.getAsLong() < SETTLE.toNanos();
        for (String old : before) {
            link(old)
                    .filter(link -> settling || down(link).findAny().isPresent())
                    .ifPresent(link -> warnings.put(link, old));
        }
        downSince.entrySet().stream()
                .filter(each -> now - each.getValue() >= DOWN_FOR.toNanos())
                .map(each -> each.getKey().link())
                .distinct()
                .forEach(link -> warnings.put(link, text(link)));
        return List.copyOf(warnings.values());
    }

    /** Returns whether all nodes that watch a network link reached it at the last check. */
    boolean isUp(int link) {
        return paths.stream()
                .filter(path -> path.link() == link)
                .map(LinkPath::reachable)
                .distinct()
                .toList()
                .equals(List.of(true));
    }

    private Stream<LinkPath> down(int link) {
        return paths.stream().filter(path -> path.link() == link && path.isDown());
    }

    private String text(int link) {
        int inUse = down(link)
                .flatMap(path -> path.inUse().stream())
                .min(Integer::compare)
                .orElseThrow();
        String masters = down(link)
                .map(path -> "'" + path.master() + "'")
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return "link%d is down, link%d is in use to reach %s. Check that network; 'covey links' has details."
                .formatted(link, inUse, masters);
    }

    /** A node that has no network link with a given number is not expected to reach that network. */
    private static Stream<LinkPath> paths(NodeMetrics report, Map<String, Resource<NodeSpec, NodeStatus>> nodes) {
        Resource<NodeSpec, NodeStatus> observer = nodes.get(report.node());
        if (observer == null) {
            return Stream.empty();
        }
        Set<Integer> own =
                observer.spec().links().stream().map(NodeLink::number).collect(Collectors.toSet());
        List<LinkPath> paths = new ArrayList<>();
        for (NodeMetrics.LinkMetrics seen : report.links()) {
            Resource<NodeSpec, NodeStatus> master = nodes.get(seen.master());
            if (master == null) {
                continue;
            }
            Optional<Integer> inUse = report.links().stream()
                    .filter(other -> other.master().equals(seen.master()) && other.reachable() && other.inUse())
                    .findFirst()
                    .flatMap(other -> number(master.spec(), other));
            number(master.spec(), seen)
                    .filter(own::contains)
                    .ifPresent(link ->
                            paths.add(new LinkPath(report.node(), master.name(), link, seen.reachable(), inUse)));
        }
        return paths.stream();
    }

    private static Optional<Integer> number(NodeSpec master, NodeMetrics.LinkMetrics seen) {
        return master.links().stream()
                .filter(link -> link.address().equals(seen.address()))
                .map(NodeLink::number)
                .findFirst();
    }
}
