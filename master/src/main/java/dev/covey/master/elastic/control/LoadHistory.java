package dev.covey.master.elastic.control;

import dev.covey.master.elastic.autoscaler.Autoscaler;
import dev.covey.master.elastic.autoscaler.LoadSample;
import dev.covey.master.guests.groups.ElasticState.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/** The load of a cluster's instances over the last minutes. */
final class LoadHistory {

    private static final Duration STEP = Duration.ofSeconds(10);

    /** Load during this startup period is ignored. */
    private static final Duration WARM_UP = Duration.ofSeconds(30);

    /** An instance whose work waits for more than this share of the time cannot keep up. */
    private static final double OVERLOADED = 0.6;

    private LoadHistory() {}

    /**
     * Sums the load of the current instances.
     *
     * @param points by instance id, one series of measurements from each source that reports on the instance
     * @param waits by instance id; see {@link InstanceLoadSource#waiting}
     * @param full the value of the metric at which one instance is fully used
     */
    static List<LoadSample> of(
            List<ElasticMember> members,
            Map<String, List<List<InstanceLoadSource.Point>>> points,
            Map<String, List<InstanceLoadSource.Point>> waits,
            int full,
            Instant now) {
        List<LoadSample> past = new ArrayList<>();
        for (Duration ago = Autoscaler.WINDOW; !ago.isNegative(); ago = ago.minus(STEP)) {
            LoadSample load = at(members, points, waits, full, now, ago);
            if (load.heard() + load.silent() > 0) {
                past.add(load);
            }
        }
        return past;
    }

    private static LoadSample at(
            List<ElasticMember> members,
            Map<String, List<List<InstanceLoadSource.Point>>> points,
            Map<String, List<InstanceLoadSource.Point>> waits,
            int full,
            Instant now,
            Duration ago) {
        Instant end = now.minus(ago);
        double work = 0;
        int heard = 0;
        int silent = 0;
        int waiting = 0;
        for (ElasticMember member : members) {
            double waited =
                    average(waits.getOrDefault(member.id(), List.of()), end).orElse(0);
            boolean overloaded = waited > OVERLOADED;
            // Counted whether it answers or not: overload also makes health checks fail.
            waiting += overloaded ? 1 : 0;
            boolean warm = member.hasBeen(Presence.HEALTHY, WARM_UP, end);
            if (warm) {
                OptionalDouble amount = sum(points.getOrDefault(member.id(), List.of()), end);
                boolean known = amount.isPresent() || overloaded;
                work += Math.max(amount.orElse(0) / full, overloaded ? waited : 0);
                heard += known ? 1 : 0;
                silent += known ? 0 : 1;
            }
        }
        return new LoadSample(ago, work, heard, silent, waiting);
    }

    /** Returns the sum, or empty if any source is missing: a partial sum would understate the load. */
    private static OptionalDouble sum(List<List<InstanceLoadSource.Point>> points, Instant end) {
        List<OptionalDouble> all =
                points.stream().map(some -> average(some, end)).toList();
        return all.isEmpty() || all.stream().anyMatch(OptionalDouble::isEmpty)
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        all.stream().mapToDouble(OptionalDouble::getAsDouble).sum());
    }

    private static OptionalDouble average(List<InstanceLoadSource.Point> points, Instant end) {
        Instant begin = end.minus(STEP);
        return points.stream()
                .filter(p -> p.at().isAfter(begin) && !p.at().isAfter(end))
                .mapToDouble(InstanceLoadSource.Point::amount)
                .average();
    }
}
