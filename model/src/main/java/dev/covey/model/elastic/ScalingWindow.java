package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A weekly time window that raises the minimum size of an elastic cluster, regardless of load. Written as
 * {@code mon-fri 08:00-18:00 6 Europe/Berlin}; the default zone is UTC.
 *
 * @param first the first day
 * @param last the last day; the range may wrap around the week
 * @param from the start time on each day
 * @param to the end time; on the next day unless it is after the start
 * @param least minimum number of instances, 1-100
 */
public record ScalingWindow(DayOfWeek first, DayOfWeek last, LocalTime from, LocalTime to, int least, ZoneId zone) {

    private static final Pattern TEXT =
            Pattern.compile("([a-z]{3})(?:-([a-z]{3}))? ([0-9]{2}:[0-9]{2})-([0-9]{2}:[0-9]{2})"
                    + " ([0-9]{1,3})(?: ([A-Za-z0-9/_+-]{1,64}))?");

    private static final List<String> DAYS = Arrays.stream(DayOfWeek.values())
            .map(day -> day.name().substring(0, 3).toLowerCase(Locale.ROOT))
            .toList();

    public ScalingWindow {
        FieldChecks.range("schedules", least, 1, ScalingPolicy.MAX_MEMBERS);
    }

    /** Parses the text form. */
    public static ScalingWindow parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        try {
            if (parts.matches()) {
                String last = parts.group(2) == null ? parts.group(1) : parts.group(2);
                String zone = parts.group(6) == null ? "UTC" : parts.group(6);
                return new ScalingWindow(
                        day(parts.group(1)),
                        day(last),
                        LocalTime.parse(parts.group(3)),
                        LocalTime.parse(parts.group(4)),
                        Integer.parseInt(parts.group(5)),
                        ZoneId.of(zone));
            }
        } catch (DateTimeException e) {
            // reported below
        }
        throw new ProblemException(new Problem.Invalid(
                "schedules",
                "days, hours, a number of instances and a time zone, such as 'mon-fri"
                        + " 08:00-18:00 6 Europe/Berlin'",
                text));
    }

    private static DayOfWeek day(String word) {
        int number = DAYS.indexOf(word) + 1;
        return DayOfWeek.of(number); // refuses 0
    }

    /** Returns whether the window contains the instant. */
    public boolean contains(Instant now) {
        ZonedDateTime there = now.atZone(zone);
        LocalTime time = there.toLocalTime();
        if (from.isBefore(to)) {
            return isOn(there.getDayOfWeek()) && !time.isBefore(from) && time.isBefore(to);
        }
        return (isOn(there.getDayOfWeek()) && !time.isBefore(from))
                || (isOn(there.getDayOfWeek().minus(1)) && time.isBefore(to));
    }

    private boolean isOn(DayOfWeek day) {
        int days = Math.floorMod(last.getValue() - first.getValue(), 7);
        return Math.floorMod(day.getValue() - first.getValue(), 7) <= days;
    }

    @Override
    public String toString() {
        String days = DAYS.get(first.getValue() - 1);
        String range = first == last ? days : days + "-" + DAYS.get(last.getValue() - 1);
        return "%s %s-%s %d %s".formatted(range, from, to, least, zone);
    }
}
