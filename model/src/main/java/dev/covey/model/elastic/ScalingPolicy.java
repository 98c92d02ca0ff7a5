package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Setting;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The autoscaling policy of an elastic cluster.
 *
 * @param minSize The fewest instances.
 * @param maxSize The most instances; 0 for the same as the minimum.
 * @param scaleOutThreshold The utilization, from 0.05 to 1, above which instances are added.
 * @param scaleInThreshold The utilization below which instances are removed.
 * @param scaleBy The scaling metric: cpu, or the capacity of one instance, such as requests:100 (per second) or
 *     connections:500.
 * @param fixedSize A fixed number of instances; 0 to scale with the load.
 * @param schedules Minimum sizes by time, such as 'mon-fri 08:00-18:00 6 Europe/Berlin'.
 */
@Copyable
public record ScalingPolicy(
        @Setting(byDefault = "1", min = 1, max = MAX_MEMBERS, option = "--min")
        int minSize,

        @Setting(byDefault = "0", min = 0, max = MAX_MEMBERS, option = "--max")
        int maxSize,

        @Setting(byDefault = "0.7", option = "--scale-out", label = "SHARE")
        double scaleOutThreshold,

        @Setting(byDefault = "0.2", option = "--scale-in", label = "SHARE")
        double scaleInThreshold,

        @Setting(byDefault = "\"cpu\"", label = "MEASURE") String scaleBy,

        @Setting(byDefault = "0", option = Setting.NO_OPTION)
        int fixedSize,

        @Setting(byDefault = "[]", option = "--schedule", label = "PERIOD", itemsHaveCommas = true)
        List<String> schedules)
        implements ScalingPolicyBuilder.With {

    /** Maximum number of instances in an elastic cluster. */
    static final int MAX_MEMBERS = 100;

    private static final int MAX_PERIODS = 16;
    private static final int MAX_CAPACITY = 1_000_000;

    /** The metric that utilization is computed from. */
    public enum Metric {
        /** CPU usage relative to the flavor's limit. */
        CPU,
        /** Requests per second; for TCP, new connections per second. */
        REQUESTS,
        /** Concurrent connections. */
        CONNECTIONS;

        /** Reads {@code cpu}, {@code requests:N} or {@code connections:N}. */
        static Metric parse(String text) {
            for (Metric metric : values()) {
                String word = metric.name().toLowerCase(Locale.ROOT);
                if (text.matches(metric == CPU ? word : word + ":[1-9][0-9]{0,6}")) {
                    return metric;
                }
            }
            throw new ProblemException(new Problem.Invalid(
                    "scaleBy",
                    "cpu, or the capacity of one instance, such as requests:100 (per" + " second) or connections:500",
                    text));
        }
    }

    public ScalingPolicy {
        FieldChecks.range("minSize", minSize, 1, MAX_MEMBERS);
        maxSize = maxSize == 0 ? minSize : maxSize;
        FieldChecks.range("maxSize", maxSize, 1, MAX_MEMBERS);
        FieldChecks.require(minSize <= maxSize, "maxSize", "cannot be less than the minimum size, " + minSize + ".");
        FieldChecks.that(
                scaleOutThreshold >= 0.05 && scaleOutThreshold <= 1,
                "scaleOutThreshold",
                "a fraction from 0.05 to 1",
                scaleOutThreshold);
        FieldChecks.require(
                scaleInThreshold >= 0 && scaleInThreshold < scaleOutThreshold,
                "scaleInThreshold",
                "must be a fraction from 0 to less than the scale-out threshold, " + scaleOutThreshold + ".");
        FieldChecks.parsed(() -> capacityOf(scaleBy))
                .ifPresent(capacity -> FieldChecks.range("scaleBy", capacity, 1, MAX_CAPACITY));
        FieldChecks.that(
                fixedSize == 0 || (fixedSize >= minSize && fixedSize <= maxSize),
                "fixedSize",
                "a number from %d to %d, or 0 to scale by load".formatted(minSize, maxSize),
                fixedSize);
        FieldChecks.maxCount("schedules", schedules.size(), MAX_PERIODS);
        schedules = schedules.stream()
                .map(text -> FieldChecks.normalized(text, ScalingWindow::parse))
                .toList();
        int most = maxSize;
        for (String each : schedules) {
            FieldChecks.asOne(() -> FieldChecks.require(
                    ScalingWindow.parse(each).least() <= most,
                    "schedules",
                    "cannot ask for more instances than the maximum size, " + most + "."));
        }
    }

    /** Creates a policy that scales by CPU, without schedules. */
    public ScalingPolicy(int minSize, int maxSize, double scaleOutThreshold, double scaleInThreshold) {
        this(minSize, maxSize, scaleOutThreshold, scaleInThreshold, "cpu", 0, List.of());
    }

    /** Returns the metric to scale by. */
    public Metric metric() {
        return Metric.parse(scaleBy);
    }

    /** Returns the metric's value for one fully loaded instance; 1 for {@link Metric#CPU}, which is a fraction. */
    public int capacity() {
        return capacityOf(scaleBy);
    }

    private static int capacityOf(String scaleBy) {
        return Metric.parse(scaleBy) == Metric.CPU ? 1 : Integer.parseInt(scaleBy.substring(scaleBy.indexOf(':') + 1));
    }

    /** Clamps a size to the minimum and maximum. */
    public int clamp(int size) {
        return Math.clamp(size, minSize, maxSize);
    }

    /** Returns a copy with the bounds in effect at an instant, given schedules and a fixed size. */
    public ScalingPolicy at(Instant now) {
        int floor = schedules.stream()
                .map(ScalingWindow::parse)
                .filter(window -> window.contains(now))
                .mapToInt(ScalingWindow::least)
                .reduce(minSize, Math::max);
        return with().minSize(fixedSize == 0 ? floor : fixedSize)
                .maxSize(fixedSize == 0 ? maxSize : fixedSize)
                .schedules(List.of())
                .build();
    }
}
