package dev.covey.model.units;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads lengths of time. */
public final class DurationText {

    private static final Pattern PART = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)\\h?(us|ms|s|m|h|d)\\h?");
    private static final Map<String, Long> MICROS =
            Map.of("us", 1L, "ms", 1000L, "s", 1_000_000L, "m", 60_000_000L, "h", 3_600_000_000L, "d", 86_400_000_000L);
    private static final Map<String, Duration> FIELD_UNITS =
            Map.of("Millis", Duration.ofMillis(1), "Seconds", Duration.ofSeconds(1), "Minutes", Duration.ofMinutes(1));
    private static final int MAX_LENGTH = 40;

    private DurationText() {}

    /** Returns whether a text has the form of a duration with its unit. */
    public static boolean isOne(String text) {
        return !text.isBlank()
                && text.length() <= MAX_LENGTH
                && PART.matcher(text.strip()).replaceAll("").isEmpty();
    }

    /** Reads a duration such as {@code 30d}, {@code 1m30s}, {@code 1.5h} or {@code 0}. */
    public static Duration parse(String text) {
        if (!isOne(text) && !text.strip().equals("0")) {
            throw new UnreadableValueException("must be a duration such as 30s, 1m30s, 24h or 7d.");
        }
        BigDecimal seconds = PART.matcher(text)
                .results()
                .map(part -> new BigDecimal(part.group(1))
                        .multiply(BigDecimal.valueOf(Objects.requireNonNull(MICROS.get(part.group(2))), 6)))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
        return Duration.ofSeconds(
                seconds.longValue(),
                seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
    }

    /** Reads a duration as a number of units. It refuses a fraction, which could become 0 and so mean "never". */
    public static long parse(String text, Duration unit) {
        Duration time = parse(text);
        long count = time.dividedBy(unit);
        if (!unit.multipliedBy(count).equals(time)) {
            throw new UnreadableValueException("must be a whole number of %s."
                    .formatted(unit.toMinutes() > 0 ? "minutes" : unit.toSeconds() > 0 ? "seconds" : "milliseconds"));
        }
        return count;
    }

    /** Returns the unit of a field of the API, if its name ends in one and the text is a duration. */
    public static Optional<Duration> unitOf(String field, String text) {
        // Processors are counted in thousandths.
        return FIELD_UNITS.entrySet().stream()
                .filter(unit -> field.endsWith(unit.getKey()) && !field.equals("cpuMillis") && isOne(text))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
