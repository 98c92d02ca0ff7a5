package dev.covey.model;

import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * How many instances an elastic cluster has.
 *
 * @param least 1-100
 * @param most 1-100; the same as {@code least} for a fixed number
 * @param growAbove how busy they are, 0-1, above which there are to be more
 * @param shrinkBelow how busy below which there are to be fewer; less than {@code growAbove}
 * @param measure what makes them busy
 * @param full how much of that is all that one can do; 1 with {@link Measure#CPU}, which is a share
 * @param fixed how many there are whatever they do; 0 to go by their load
 * @param periods times at which there are to be more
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

    /** More than any cluster has. */
    static final int MOST_MEMBERS = 100;

    private static final int MOST_PERIODS = 16;
    private static final int FULLEST = 1_000_000;

    /** What makes instances busy. */
    public enum Measure {
        /** The processors of their flavor. */
        CPU,
        /** Requests a second; without HTTP, new connections. */
        REQUESTS,
        /** Connections that are open at the same time. */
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

    /** By their processors at any time. */
    public Scale(int least, int most, double growAbove, double shrinkBelow) {
        this(least, most, growAbove, shrinkBelow, Measure.CPU, 1, 0, List.of());
    }

    /**
     * With a measure as people write it.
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
     * The measure as people write it: {@code cpu}, {@code requests:100}, {@code connections:500}.
     */
    public String scaleBy() {
        String word = measure.name().toLowerCase(Locale.ROOT);
        return measure == Measure.CPU ? word : word + ":" + full;
    }

    /** The number within the bounds that is nearest to another. */
    public int within(int size) {
        return Math.clamp(size, least, most);
    }

    /** The same with the bounds of a moment. */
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
