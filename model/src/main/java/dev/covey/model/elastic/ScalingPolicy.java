package dev.covey.model.elastic;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The autoscaling policy of an elastic cluster.
 *
 * @param least minimum size, 1-100
 * @param most maximum size, 1-100
 * @param growAbove utilization, 0-1, above which to scale out
 * @param shrinkBelow utilization below which to scale in; less than {@code growAbove}
 * @param measure the metric to scale by
 * @param full the metric's value for one fully loaded instance; 1 for {@link Metric#CPU}, which is a fraction
 * @param fixed a fixed size that overrides autoscaling; 0 for none
 * @param periods weekly windows with a higher minimum size
 */
@Copyable
public record ScalingPolicy(
        int least,
        int most,
        double growAbove,
        double shrinkBelow,
        Metric measure,
        int full,
        int fixed,
        List<String> periods)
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
        FieldChecks.range("minSize", least, 1, MAX_MEMBERS);
        FieldChecks.range("maxSize", most, 1, MAX_MEMBERS);
        FieldChecks.require(least <= most, "maxSize", "cannot be less than the minimum size, " + least + ".");
        FieldChecks.that(
                growAbove >= 0.05 && growAbove <= 1, "scaleOutThreshold", "a fraction from 0.05 to 1", growAbove);
        FieldChecks.require(
                shrinkBelow >= 0 && shrinkBelow < growAbove,
                "scaleInThreshold",
                "must be a fraction from 0 to less than the scale-out threshold, " + growAbove + ".");
        FieldChecks.range("scaleBy", full, 1, MAX_CAPACITY);
        FieldChecks.that(
                fixed == 0 || (fixed >= least && fixed <= most),
                "fixedSize",
                "a number from %d to %d, or 0 to scale by load".formatted(least, most),
                fixed);
        FieldChecks.maxCount("schedules", periods.size(), MAX_PERIODS);
        periods = periods.stream()
                .map(text -> ScalingWindow.parse(text).toString())
                .toList();
        for (String each : periods) {
            int then = ScalingWindow.parse(each).least();
            FieldChecks.require(
                    then <= most, "schedules", "cannot ask for more instances than the maximum size, " + most + ".");
        }
    }

    /** Creates a policy that scales by CPU, without schedules. */
    public ScalingPolicy(int least, int most, double growAbove, double shrinkBelow) {
        this(least, most, growAbove, shrinkBelow, Metric.CPU, 1, 0, List.of());
    }

    /**
     * Creates a policy from the metric's text form.
     *
     * @param scaleBy see {@link #scaleBy}
     */
    public static ScalingPolicy of(
            int least,
            int most,
            double growAbove,
            double shrinkBelow,
            String scaleBy,
            int fixed,
            List<String> periods) {
        Metric metric = Metric.parse(scaleBy);
        int full = metric == Metric.CPU ? 1 : Integer.parseInt(scaleBy.substring(scaleBy.indexOf(':') + 1));
        return new ScalingPolicy(least, most, growAbove, shrinkBelow, metric, full, fixed, periods);
    }

    /** Returns the metric's text form: {@code cpu}, {@code requests:100}, {@code connections:500}. */
    public String scaleBy() {
        String word = measure.name().toLowerCase(Locale.ROOT);
        return measure == Metric.CPU ? word : word + ":" + full;
    }

    /** Clamps a size to the minimum and maximum. */
    public int clamp(int size) {
        return Math.clamp(size, least, most);
    }

    /** Returns a copy with the bounds in effect at an instant, given schedules and a fixed size. */
    public ScalingPolicy at(Instant now) {
        int floor = periods.stream()
                .map(ScalingWindow::parse)
                .filter(window -> window.contains(now))
                .mapToInt(ScalingWindow::least)
                .reduce(least, Math::max);
        return with().least(fixed == 0 ? floor : fixed)
                .most(fixed == 0 ? most : fixed)
                .periods(List.of())
                .build();
    }
}
