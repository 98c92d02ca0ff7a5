package dev.covey.model;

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
 * @param full the metric's value for one fully loaded instance; 1 for {@link Measure#CPU}, which is
 *     a fraction
 * @param fixed a fixed size that overrides autoscaling; 0 for none
 * @param periods weekly windows with a higher minimum size
 */
public record Scale(
        int least,
        int most,
        double growAbove,
        double shrinkBelow,
        Measure measure,
        int full,
        int fixed,
        List<String> periods) {

    /** Maximum number of instances in an elastic cluster. */
    static final int MOST_MEMBERS = 100;

    private static final int MOST_PERIODS = 16;
    private static final int FULLEST = 1_000_000;

    /** The metric that utilization is computed from. */
    public enum Measure {
        /** CPU usage relative to the flavor's limit. */
        CPU,
        /** Requests per second; for TCP, new connections per second. */
        REQUESTS,
        /** Concurrent connections. */
        CONNECTIONS;

        /** Reads {@code cpu}, {@code requests:N} or {@code connections:N}. */
        static Measure parse(String text) {
            for (Measure measure : values()) {
                String word = measure.name().toLowerCase(Locale.ROOT);
                if (text.matches(measure == CPU ? word : word + ":[1-9][0-9]{0,6}")) {
                    return measure;
                }
            }
            throw new ProblemException(
                    new Problem.Invalid(
                            "scaleBy",
                            "cpu, or the capacity of one instance, such as requests:100 (per"
                                    + " second) or connections:500",
                            text));
        }
    }

    public Scale {
        Check.range("minSize", least, 1, MOST_MEMBERS);
        Check.range("maxSize", most, 1, MOST_MEMBERS);
        Check.that(least <= most, "maxSize", "at least minSize, " + least, most);
        Check.that(
                growAbove >= 0.05 && growAbove <= 1,
                "scaleOutThreshold",
                "a fraction from 0.05 to 1",
                growAbove);
        Check.that(
                shrinkBelow >= 0 && shrinkBelow < growAbove,
                "scaleInThreshold",
                "a fraction from 0 to less than scaleOutThreshold, " + growAbove,
                shrinkBelow);
        Check.range("scaleBy", full, 1, FULLEST);
        Check.that(
                fixed == 0 || (fixed >= least && fixed <= most),
                "fixedSize",
                "a number from %d to %d, or 0 to scale by load".formatted(least, most),
                fixed);
        Check.most("schedules", periods.size(), MOST_PERIODS);
        periods = periods.stream().map(text -> Period.parse(text).toString()).toList();
        for (String each : periods) {
            int then = Period.parse(each).least();
            Check.that(then <= most, "schedules", "no more than maxSize, " + most, then);
        }
    }

    /** Creates a policy that scales by CPU, without schedules. */
    public Scale(int least, int most, double growAbove, double shrinkBelow) {
        this(least, most, growAbove, shrinkBelow, Measure.CPU, 1, 0, List.of());
    }

    /**
     * Creates a policy from the metric's text form.
     *
     * @param scaleBy see {@link #scaleBy}
     */
    public static Scale of(
            int least,
            int most,
            double growAbove,
            double shrinkBelow,
            String scaleBy,
            int fixed,
            List<String> periods) {
        Measure measure = Measure.parse(scaleBy);
        int full =
                measure == Measure.CPU
                        ? 1
                        : Integer.parseInt(scaleBy.substring(scaleBy.indexOf(':') + 1));
        return new Scale(least, most, growAbove, shrinkBelow, measure, full, fixed, periods);
    }

    /**
     * Returns the metric's text form: {@code cpu}, {@code requests:100}, {@code connections:500}.
     */
    public String scaleBy() {
        String word = measure.name().toLowerCase(Locale.ROOT);
        return measure == Measure.CPU ? word : word + ":" + full;
    }

    /** Clamps a size to the minimum and maximum. */
    public int within(int size) {
        return Math.clamp(size, least, most);
    }

    /** Returns a copy with the bounds in effect at an instant, given schedules and a fixed size. */
    public Scale at(Instant now) {
        int floor =
                periods.stream()
                        .map(Period::parse)
                        .filter(period -> period.holds(now))
                        .mapToInt(Period::least)
                        .reduce(least, Math::max);
        return new Scale(
                fixed == 0 ? floor : fixed,
                fixed == 0 ? most : fixed,
                growAbove,
                shrinkBelow,
                measure,
                full,
                fixed,
                List.of());
    }
}
