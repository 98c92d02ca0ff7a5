package dev.covey.model.cluster.access;

import dev.covey.model.FieldChecks;
import dev.covey.model.vpn.UserSettings;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.util.Locale;
import java.util.Optional;

/** When a user's traffic usage returns to zero. Calendar periods begin at midnight in the cluster's time zone. */
public sealed interface ResetSchedule {

    /**
     * Returns the first reset that is later than {@code now}.
     *
     * @param anchor the user's own starting point, which may be in the future
     */
    Instant next(ZonedDateTime now, Instant anchor);

    /**
     * Parses the setting {@code reset}.
     *
     * @throws ProblemException if it has none of the forms that {@link UserSettings} lists
     */
    static ResetSchedule parse(String text) {
        return parse("reset", text);
    }

    private static ResetSchedule parse(String field, String text) {
        return switch (text) {
            case "daily" -> new Daily();
            case "weekly" -> new Weekly(DayOfWeek.MONDAY);
            case "monthly" -> new Monthly(1);
            case "anniversary" -> new Anniversary();
            default -> parseWithArgument(field, text);
        };
    }

    /** Validates the setting and returns it; empty for "never" or an empty string. */
    static Optional<String> checked(String field, Optional<String> setting) {
        Optional<String> schedule = setting.filter(text -> !text.isEmpty() && !text.equals("never"));
        schedule.ifPresent(text -> FieldChecks.parses(() -> parse(field, text)));
        return schedule;
    }

    private static ResetSchedule parseWithArgument(String field, String text) {
        String argument = text.substring(text.indexOf(':') + 1);
        if (text.matches("[1-9][0-9]{0,3}d")) {
            return new Rolling(Duration.ofDays(Long.parseLong(text.replace("d", ""))));
        }
        if (text.matches("weekly:(mon|tues|wednes|thurs|fri|satur|sun)day")) {
            return new Weekly(DayOfWeek.valueOf(argument.toUpperCase(Locale.ROOT)));
        }
        FieldChecks.that(
                text.matches("monthly:([1-9]|[12][0-9]|3[01])"),
                field,
                "never, daily, weekly, monthly, anniversary, or such as weekly:sunday, monthly:15 or 30d",
                text);
        return new Monthly(Integer.parseInt(argument));
    }

    /** Every day. Where daylight saving skips midnight, the day begins after the gap. */
    record Daily() implements ResetSchedule {
        @Override
        public Instant next(ZonedDateTime now, Instant anchor) {
            return now.toLocalDate().plusDays(1).atStartOfDay(now.getZone()).toInstant();
        }
    }

    /** On one day of the week. */
    record Weekly(DayOfWeek day) implements ResetSchedule {
        @Override
        public Instant next(ZonedDateTime now, Instant anchor) {
            return now.toLocalDate()
                    .with(TemporalAdjusters.next(day))
                    .atStartOfDay(now.getZone())
                    .toInstant();
        }
    }

    /** On one day of the month, or on the last day of a month that is too short for it. */
    record Monthly(int day) implements ResetSchedule {
        @Override
        public Instant next(ZonedDateTime now, Instant anchor) {
            YearMonth month = YearMonth.from(now);
            LocalDate date = dateIn(month).isAfter(now.toLocalDate()) ? dateIn(month) : dateIn(month.plusMonths(1));
            return date.atStartOfDay(now.getZone()).toInstant();
        }

        private LocalDate dateIn(YearMonth month) {
            return month.atDay(Math.min(day, month.lengthOfMonth()));
        }
    }

    /** Monthly, on the anchor's day of the month. */
    record Anniversary() implements ResetSchedule {
        @Override
        public Instant next(ZonedDateTime now, Instant anchor) {
            return new Monthly(anchor.atZone(now.getZone()).getDayOfMonth()).next(now, anchor);
        }
    }

    /** At the anchor and after each multiple of a fixed period, whatever the time zone. */
    record Rolling(Duration period) implements ResetSchedule {
        @Override
        public Instant next(ZonedDateTime now, Instant anchor) {
            Duration passed = Duration.between(anchor, now.toInstant());
            return passed.isNegative() ? anchor : anchor.plus(period.multipliedBy(passed.dividedBy(period) + 1));
        }
    }
}
