package dev.covey.master.platform.dispatch;

import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.Beat;
import dev.covey.master.platform.metrics.NodeMetrics.InboundMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.InstanceMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.LinkMetrics;
import dev.covey.master.platform.metrics.NodeMetrics.MemberMetrics;
import dev.covey.master.platform.metrics.UplinkCounters;
import dev.covey.model.DisplayNames;
import dev.covey.wire.v1.BalancerTraffic;
import dev.covey.wire.v1.InstanceLoad;
import dev.covey.wire.v1.LinkReport;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.Online;
import dev.covey.wire.v1.Uplink;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Converts the metrics in a heartbeat, clamping impossible values. */
final class HeartbeatMetricsParser {
    private static final int MAX_USERS = 100_000;
    private static final int MAX_LINKS = 128;
    private static final int MAX_INSTANCES = 1_000;
    private static final int MAX_NAME = 253;
    private static final double MAX_RATE = 1e9;

    /**
     * The arrival time of a heartbeat.
     *
     * @param at cluster time
     * @param clockAhead how far the node's wall clock is ahead of it, if known
     */
    record Arrival(Instant at, Optional<Duration> clockAhead) {}

    /** Parses a node's metrics, ignoring inbounds that are not assigned to it. */
    static Beat of(String node, Metrics metrics, Arrival arrival, Predicate<String> own) {
        List<Online> online = metrics.getOnlineList().stream()
                .filter(o -> own.test(o.getInbound()))
                .toList();
        Set<Long> users = new HashSet<>();
        Map<String, Set<Long>> byInbound = new HashMap<>();
        online.stream()
                .flatMap(o -> o.getUserNumbersList().stream().map(user -> Map.entry(o.getInbound(), user)))
                .limit(MAX_USERS)
                .forEach(seen -> {
                    users.add(seen.getValue());
                    byInbound
                            .computeIfAbsent(seen.getKey(), _ -> new HashSet<>())
                            .add(seen.getValue());
                });
        NodeMetrics figures = new NodeMetrics(
                node,
                share(metrics.getCpu()),
                count(metrics.getMemoryUsedBytes()),
                count(metrics.getMemoryTotalBytes()),
                count(metrics.getRxBytesPerSecond()),
                count(metrics.getTxBytesPerSecond()),
                count(metrics.getDiskUsedBytes()),
                count(metrics.getDiskTotalBytes()),
                users.size(),
                arrival.at(),
                arrival.clockAhead().map(Duration::toMillis),
                online.stream().map(HeartbeatMetricsParser::inbound).toList(),
                metrics.getLinksList().stream()
                        .limit(MAX_LINKS)
                        .map(HeartbeatMetricsParser::link)
                        .toList(),
                metrics.getInstancesList().stream()
                        .limit(MAX_INSTANCES)
                        .map(HeartbeatMetricsParser::instance)
                        .toList(),
                metrics.getMembersList().stream()
                        .limit(MAX_INSTANCES)
                        .map(HeartbeatMetricsParser::member)
                        .toList(),
                metrics.getBalancersList().stream()
                        .limit(MAX_INSTANCES)
                        .map(HeartbeatMetricsParser::balancer)
                        .toList(),
                Optional.of(metrics.getSilentPeersList().stream()
                                .limit(MAX_INSTANCES)
                                .map(key -> DisplayNames.prefix(key, 44))
                                .toList())
                        .filter(keys -> !keys.isEmpty()));
        return new Beat(
                figures,
                users,
                byInbound,
                metrics.hasUplink() ? Optional.of(uplink(metrics.getUplink())) : Optional.empty());
    }

    private static UplinkCounters uplink(Uplink uplink) {
        return new UplinkCounters(
                uplink.getBoot(),
                name(uplink.getName()),
                count(uplink.getReceivedBytes()),
                count(uplink.getSentBytes()));
    }

    private static InboundMetrics inbound(Online online) {
        return new InboundMetrics(
                online.getInbound(), Math.max(0, online.getUsers()), count(online.getBytesPerSecond()));
    }

    private static InstanceMetrics instance(InstanceLoad load) {
        return new InstanceMetrics(
                name(load.getId()),
                share(load.getCpu()),
                count(load.getMemoryUsedBytes()),
                new NodeMetrics.ContentionFigures(
                        share(Math.max(load.getCpu(), load.getCpuDemand())),
                        share(load.getCpuStalled()),
                        Math.max(0, load.getQueuedRequests())),
                load.getHasClients(),
                switch (load.getDistress()) {
                    case OUT_OF_MEMORY -> Optional.of(NodeMetrics.Distress.OUT_OF_MEMORY);
                    case BLOCKED_ON_DISK -> Optional.of(NodeMetrics.Distress.BLOCKED_ON_DISK);
                    case PAUSED -> Optional.of(NodeMetrics.Distress.PAUSED);
                    case NONE, UNRECOGNIZED -> Optional.empty();
                });
    }

    private static MemberMetrics member(MemberLoad load) {
        return new MemberMetrics(
                name(load.getInstance()), rate(load.getRequestsPerSecond()), Math.max(0, load.getConnections()));
    }

    private static NodeMetrics.BalancerMetrics balancer(BalancerTraffic traffic) {
        return new NodeMetrics.BalancerMetrics(
                name(traffic.getBalancer()), rate(traffic.getRequestsPerSecond()), rate(traffic.getErrorsPerSecond()));
    }

    private static double rate(double perSecond) {
        return Double.isFinite(perSecond) ? Math.clamp(perSecond, 0, MAX_RATE) : 0;
    }

    private static LinkMetrics link(LinkReport link) {
        return new LinkMetrics(
                name(link.getMaster()),
                name(link.getAddress()),
                link.getReachable(),
                link.getInUse(),
                count(link.getRoundTripMicros()),
                share(link.getLate()));
    }

    private static String name(String text) {
        return text.substring(0, Math.min(text.length(), MAX_NAME));
    }

    private static double share(double value) {
        return Double.isFinite(value) ? Math.clamp(value, 0, 1) : 0;
    }

    private static long count(long value) {
        return Math.max(0, value);
    }

    private HeartbeatMetricsParser() {}
}
