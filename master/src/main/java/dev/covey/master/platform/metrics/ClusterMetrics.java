package dev.covey.master.platform.metrics;

import dev.covey.master.platform.metrics.NodeMetrics.Beat;
import dev.covey.master.platform.metrics.NodeMetrics.InboundMetrics;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Holds the live metrics of all nodes in memory. Safe for use by many threads. */
public final class ClusterMetrics {
    private record Known(Beat beat, MetricsHistory history, TrafficTotals totals) {}

    private final Map<String, Known> nodes = new TreeMap<>();
    private final Map<String, InboundMetrics> inbounds = new HashMap<>();
    private final Map<String, Long> standIns = new HashMap<>();
    private final TimeSeriesStore series = new TimeSeriesStore();
    private @Nullable Set<Long> online;

    /** Returns the last hour of the nodes' load, and of what features record. */
    public TimeSeriesStore series() {
        return series;
    }

    /** Records a heartbeat. */
    public synchronized void update(Beat beat) {
        NodeMetrics figures = beat.figures();
        Known before = nodes.get(figures.node());
        MetricsHistory history = before == null ? new MetricsHistory() : before.history();
        history.add(figures);
        series.add(
                figures.node(),
                TimeSeriesStore.SavedStep.FIVE_MINUTES,
                figures.at(),
                NodeHistoryView.measurements(figures));
        TrafficTotals totals = before == null
                ? TrafficTotals.ZERO
                : before.totals()
                        .plus(figures, Duration.between(before.beat().figures().at(), figures.at()));
        forgetInbounds(before);
        figures.inbounds().forEach(i -> inbounds.put(i.id(), i));
        nodes.put(figures.node(), new Known(beat, history, totals));
        online = null;
    }

    /** Records that the stand-in for a node's agent asks for leases now, on the monotonic clock. Nothing drops it. */
    public synchronized void standInAsks(String node, long nanos) {
        standIns.merge(node, nanos, Math::max);
    }

    /** Returns when the stand-in for a node's agent last asked for leases. */
    public synchronized Optional<Long> lastStandIn(String node) {
        return Optional.ofNullable(standIns.get(node));
    }

    /** Drops the metrics of a lost or removed node. */
    public synchronized void remove(String node) {
        forgetInbounds(nodes.remove(node));
        online = null;
    }

    /** Drops the latest metrics after a leadership change. The {@link #series} stay true. */
    public synchronized void clear() {
        nodes.clear();
        inbounds.clear();
        online = null;
    }

    private void forgetInbounds(@Nullable Known known) {
        if (known != null) {
            known.beat().figures().inbounds().forEach(i -> inbounds.remove(i.id()));
        }
    }

    /** Returns the latest metrics of a connected node. */
    public synchronized Optional<NodeMetrics> latest(String node) {
        return Optional.ofNullable(nodes.get(node)).map(k -> k.beat().figures());
    }

    /** Returns the latest metrics of all connected nodes, ordered by id. */
    public synchronized List<NodeMetrics> latest() {
        return nodes.values().stream().map(k -> k.beat().figures()).toList();
    }

    /** At most the last ten minutes of a node, oldest first, five seconds apart. */
    public synchronized List<NodeMetrics> history(String node) {
        return Optional.ofNullable(nodes.get(node))
                .map(k -> k.history().points())
                .orElse(List.of());
    }

    /** Returns the traffic of a node since it connected. */
    public synchronized TrafficTotals totals(String node) {
        return Optional.ofNullable(nodes.get(node)).map(Known::totals).orElse(TrafficTotals.ZERO);
    }

    /** Numbers of the users seen anywhere within the last minute. */
    public synchronized Set<Long> online() {
        if (online == null) {
            Set<Long> all = new HashSet<>();
            nodes.values().forEach(k -> all.addAll(k.beat().users()));
            online = Set.copyOf(all);
        }
        return online;
    }

    /** Counts each user once who was seen on one of these inbounds. An app that tests its servers is seen on all. */
    public synchronized int onlineOn(List<String> ids) {
        Set<Long> all = new HashSet<>();
        nodes.values()
                .forEach(known -> ids.forEach(
                        id -> all.addAll(known.beat().usersByInbound().getOrDefault(id, Set.of()))));
        // A heartbeat lists a limited number of users.
        return ids.stream()
                .flatMap(id -> inbound(id).stream())
                .mapToInt(InboundMetrics::online)
                .reduce(all.size(), Math::max);
    }

    /** Returns the latest metrics of an inbound. */
    public synchronized Optional<InboundMetrics> inbound(String id) {
        return Optional.ofNullable(inbounds.get(id));
    }

    /** Returns the latest counters of a connected node's uplink. */
    public synchronized Optional<UplinkCounters> uplink(String node) {
        return Optional.ofNullable(nodes.get(node))
                .flatMap(known -> known.beat().uplink());
    }
}
