package dev.covey.master.cluster.status;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.StoredCondition;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns about the masters' network links, based on the reports of all agents. It raises one warning for each link
 * number that is down while another network link is in use. For one thread and one leader term.
 */
final class LinkMonitor {

    /** A new active master has no reports until the agents have found it. */
    private static final Duration SETTLE = Duration.ofSeconds(15);

    /** It must last, because a restarted master's links come up one after the other. */
    private static final ConditionType DOWN =
            new ConditionType("link_down", Impact.URGENT, Duration.ofSeconds(4), "link_up");

    /** One node's view of one network link of a master; {@code inUse} is the link that works instead. */
    private record LinkPath(String observer, String master, int link, boolean reachable, Optional<Integer> inUse) {
        boolean isDown() {
            return !reachable && inUse.isPresent();
        }
    }

    private final LeaderHealth leader;
    private Optional<Instant> since = Optional.empty();
    private List<LinkPath> paths = List.of();

    LinkMonitor(LeaderHealth leader) {
        this.leader = leader;
    }

    Stream<HealthFinding> inspect(Resource<?, ?> cluster, HealthContext context) {
        List<NodeMetrics> reports = leader.metrics();
        since = since.filter(_ -> !reports.isEmpty()).or(() -> Optional.of(context.time()));
        Map<String, Resource<NodeSpec, NodeStatus>> byId = context.resources().list(CoreKinds.NODE).stream()
                .collect(Collectors.toMap(Resource::id, Function.identity()));
        paths = reports.stream().flatMap(report -> paths(report, byId)).toList();
        Map<String, String> messages = new TreeMap<>();
        if (context.time().isBefore(since.orElseThrow().plus(SETTLE))) {
            StoredCondition.of(context.resources(), cluster.key()).stream()
                    .filter(old -> old.type().equals(DOWN.code()))
                    .forEach(old -> messages.put(old.message().split(" ", 2)[0], old.message()));
        }
        paths.stream()
                .filter(LinkPath::isDown)
                .map(LinkPath::link)
                .distinct()
                .forEach(link -> messages.put("link" + link, text(link)));
        return messages.entrySet().stream()
                .map(each -> DOWN.on(cluster, each.getValue())
                        .withInstance(each.getKey())
                        .withRemedy("Check that network; 'covey links' has details."));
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
        return "link%d is down, link%d is in use to reach %s.".formatted(link, inUse, masters);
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
