package dev.covey.master.dispatch;

import dev.covey.master.telemetry.NodeFigures;
import dev.covey.master.telemetry.NodeFigures.Beat;
import dev.covey.master.telemetry.NodeFigures.InboundFigures;
import dev.covey.master.telemetry.NodeFigures.InstanceFigures;
import dev.covey.master.telemetry.NodeFigures.LinkFigures;
import dev.covey.master.telemetry.NodeFigures.MemberFigures;
import dev.covey.wire.v1.InstanceLoad;
import dev.covey.wire.v1.LinkSight;
import dev.covey.wire.v1.MemberLoad;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.Online;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Converts the metrics in a heartbeat, clamping impossible values. */
final class Figures {
    private static final int MOST_USERS = 100_000;
    private static final int MOST_LINKS = 128;
    private static final int MOST_INSTANCES = 1_000;
    private static final int LONGEST_NAME = 253;

    /**
     * The arrival time of a heartbeat.
     *
     * @param at cluster time
     * @param clockAhead how far the node's wall clock is ahead of it, if known
     */
    record Moment(Instant at, Optional<Duration> clockAhead) {}

    /** Parses a node's metrics, ignoring inbounds that are not assigned to it. */
    static Beat of(String node, Metrics metrics, Moment moment, Predicate<String> own) {
        List<Online> online =
                metrics.getOnlineList().stream().filter(o -> own.test(o.getInbound())).toList();
        Set<Long> users = new HashSet<>();
        online.stream()
                .flatMap(o -> o.getUserNumbersList().stream())
                .limit(MOST_USERS)
                .forEach(users::add);
        NodeFigures figures =
                new NodeFigures(
                        node,
                        share(metrics.getCpu()),
                        count(metrics.getMemoryUsedBytes()),
                        count(metrics.getMemoryTotalBytes()),
                        count(metrics.getRxBytesPerSecond()),
                        count(metrics.getTxBytesPerSecond()),
                        count(metrics.getDiskUsedBytes()),
                        count(metrics.getDiskTotalBytes()),
                        users.size(),
                        moment.at(),
                        moment.clockAhead().map(Duration::toMillis),
                        online.stream().map(Figures::inbound).toList(),
                        metrics.getLinksList().stream()
                                .limit(MOST_LINKS)
                                .map(Figures::link)
                                .toList(),
                        metrics.getInstancesList().stream()
                                .limit(MOST_INSTANCES)
                                .map(Figures::instance)
                                .toList(),
                        metrics.getMembersList().stream()
                                .limit(MOST_INSTANCES)
                                .map(Figures::member)
                                .toList());
        return new Beat(figures, users);
    }

    private static InboundFigures inbound(Online online) {
        return new InboundFigures(
                online.getInbound(),
                Math.max(0, online.getUsers()),
                count(online.getBytesPerSecond()));
    }

    private static InstanceFigures instance(InstanceLoad load) {
        return new InstanceFigures(
                name(load.getId()),
                share(load.getCpu()),
                count(load.getMemoryUsedBytes()),
                new NodeFigures.ContentionFigures(
                        share(Math.max(load.getCpu(), load.getCpuDemand())),
                        share(load.getCpuStalled()),
                        Math.max(0, load.getQueuedRequests())));
    }

    private static MemberFigures member(MemberLoad load) {
        double rate = load.getRequestsPerSecond();
        return new MemberFigures(
                name(load.getInstance()),
                Double.isFinite(rate) ? Math.max(0, rate) : 0,
                Math.max(0, load.getConnections()));
    }

    private static LinkFigures link(LinkSight link) {
        return new LinkFigures(
                name(link.getMaster()),
                name(link.getAddress()),
                link.getAnswers(),
                link.getCarries(),
                count(link.getRoundTripMicros()),
                share(link.getLate()));
    }

    private static String name(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_NAME));
    }

    private static double share(double value) {
        return Double.isFinite(value) ? Math.clamp(value, 0, 1) : 0;
    }

    private static long count(long value) {
        return Math.max(0, value);
    }

    private Figures() {}
}
