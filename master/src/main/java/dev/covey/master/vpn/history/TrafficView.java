package dev.covey.master.vpn.history;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The traffic of some days. Each list adds up to the total.
 *
 * @param timeZone The cluster's time zone, in which days begin.
 * @param days Oldest first, named like 2031-01-31.
 * @param nodes Largest first. Removed nodes are summed as "(other)".
 * @param users The 100 largest. The rest and deleted users are summed as "(other)".
 */
public record TrafficView(
        String timeZone, TrafficSum total, List<TrafficSum> days, List<TrafficSum> nodes, List<TrafficSum> users) {
    private static final int MAX_USERS = 100;

    /**
     * The bytes of a day, a node or a user.
     *
     * @param usedBytes Both directions times the node's coefficient: what counts against data limits.
     */
    public record TrafficSum(String name, long upBytes, long downBytes, long usedBytes) {
        private static TrafficSum of(String name, UsageCounter bytes) {
            return new TrafficSum(name, bytes.up(), bytes.down(), bytes.weighted());
        }
    }

    /** Names the sums; {@code userIds} are the users who may occur in them. */
    static TrafficView of(TrafficHistory.Sums sums, Resources resources, List<String> userIds) {
        TrafficSum total =
                TrafficSum.of("total", sums.days().values().stream().reduce(UsageCounter.ZERO, UsageCounter::plus));
        Stream<TrafficSum> nodes = resources.list(CoreKinds.NODE).stream()
                .map(node -> TrafficSum.of(node.name(), sums.nodes().getOrDefault(node.id(), UsageCounter.ZERO)));
        Stream<TrafficSum> users = userIds.stream()
                .flatMap(id -> resources.get(VpnKinds.USER, id).stream())
                .map(user -> TrafficSum.of(
                        user.name(), sums.users().getOrDefault(user.spec().number(), UsageCounter.ZERO)));
        return new TrafficView(
                resources.timeZone().getId(),
                total,
                sums.days().entrySet().stream()
                        .map(day -> TrafficSum.of(day.getKey().toString(), day.getValue()))
                        .toList(),
                largest(nodes, Integer.MAX_VALUE, total),
                largest(users, MAX_USERS, total));
    }

    private static List<TrafficSum> largest(Stream<TrafficSum> all, int most, TrafficSum total) {
        List<TrafficSum> named = all.filter(TrafficView::hasTraffic)
                .sorted(Comparator.comparingLong(TrafficSum::usedBytes)
                        .reversed()
                        .thenComparing(TrafficSum::name))
                .limit(most)
                .toList();
        TrafficSum other = new TrafficSum(
                "(other)",
                total.upBytes() - named.stream().mapToLong(TrafficSum::upBytes).sum(),
                total.downBytes()
                        - named.stream().mapToLong(TrafficSum::downBytes).sum(),
                total.usedBytes()
                        - named.stream().mapToLong(TrafficSum::usedBytes).sum());
        return Stream.concat(named.stream(), Stream.of(other).filter(TrafficView::hasTraffic))
                .toList();
    }

    private static boolean hasTraffic(TrafficSum sum) {
        return sum.upBytes() + sum.downBytes() > 0;
    }
}
