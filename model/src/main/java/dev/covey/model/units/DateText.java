package dev.covey.model.units;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads points in time. Without a zone they are in UTC, and without a time at midnight. */
public final class DateText {

    private static final Pattern DATE =
            Pattern.compile("(?:(?<year>[0-9]{4})([-/.])(?<month>[0-9]{1,2})\\2(?<day>[0-9]{1,2})"
                    + "|(?<dottedDay>[0-9]{1,2})\\.\\h?(?<dottedMonth>[0-9]{1,2})\\.\\h?(?<dottedYear>[0-9]{4}))"
                    + "(?:(?:T|,?\\h)(?<time>[0-9]{1,2}:[0-9:.]{2,15})\\h?(?<zone>Z|UTC|[-+][0-9:]{2,5})?)?");
    private static final Pattern YEAR_LAST = Pattern.compile("[0-9]{1,2}[-/][0-9]{1,2}[-/][0-9]{2,4}\\b.*");
    private static final Instant LAST = Instant.parse("9999-12-31T00:00:00Z");

    private DateText() {}

    /** Reads {@code 2031-01-31}, {@code 2031-01-31 12:00}, {@code 2031-01-31T12:00:00+03:00} or {@code 31.01.2031}. */
    public static Instant parse(String text) {
        Matcher date = DATE.matcher(text.strip());
        if (!date.matches()) {
            throw new UnreadableValueException(
                    YEAR_LAST.matcher(text.strip()).matches()
                            ? "may have the day or the month first. Write the year first, as in 2031-01-31."
                            : "must be a date such as 2031-01-31 or 2031-01-31T12:00:00Z.");
        }
        try {
            String time = Objects.requireNonNullElse(date.group("time"), "00:00");
            String zone = Objects.requireNonNullElse(date.group("zone"), "Z");
            Instant at = LocalDate.of(
                            part(date, "year", "dottedYear"),
                            part(date, "month", "dottedMonth"),
                            part(date, "day", "dottedDay"))
                    .atTime(LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time))
                    .toInstant(ZoneOffset.of(zone.replace("UTC", "Z")));
            return checked(at);
        } catch (DateTimeException e) {
            throw new UnreadableValueException("must be a date and time that exists.");
        }
    }

    /** Like {@link #parse(String)}, and takes a duration from now too. */
    public static Instant parse(String text, InstantSource clock) {
        return DurationText.isOne(text) ? checked(clock.instant().plus(DurationText.parse(text))) : parse(text);
    }

    private static Instant checked(Instant at) {
        if (!at.isBefore(LAST)) {
            throw new UnreadableValueException("must be before the end of the year 9999.");
        }
        return at;
    }

    private static int part(Matcher date, String name, String otherName) {
        return Integer.parseInt(date.group(name) == null ? date.group(otherName) : date.group(name));
    }
}
