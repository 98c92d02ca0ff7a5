package dev.covey.master.elastic.settings;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.covey.model.FieldChecks;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Reads schedules with the five fields of crontab(5). Thread-safe. */
public final class CronSchedule {
    private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

    private CronSchedule() {}

    /** Refuses a schedule that is malformed, or that is never due. */
    static void check(String schedule) {
        FieldChecks.that(
                next(schedule, Instant.EPOCH, ZoneOffset.UTC).isPresent(),
                "cron",
                "a minute, an hour, a day, a month and a weekday, such as '30 2 * * *'",
                schedule);
    }

    /** Returns when a schedule is next due after a time; empty if it is malformed or never due. */
    public static Optional<Instant> next(String schedule, Instant after, ZoneId zone) {
        try {
            return ExecutionTime.forCron(PARSER.parse(schedule))
                    .nextExecution(after.truncatedTo(ChronoUnit.SECONDS).atZone(zone))
                    .map(ZonedDateTime::toInstant);
        } catch (RuntimeException e) {
            // The parser has several exceptions for malformed text.
            return Optional.empty();
        }
    }
}
