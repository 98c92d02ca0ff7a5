package dev.covey.master.platform.api;

import dev.covey.master.platform.metrics.TimeSeriesArchive;
import dev.covey.model.FieldChecks;
import java.time.Duration;

/** The query parameter that says how far back a history of metrics goes. */
public final class HistoryPeriod {
    private static final long MIN_SECONDS = 60;
    private static final long MAX_SECONDS = TimeSeriesArchive.RETENTION.toSeconds();

    /** The parameter's declaration. */
    public static final QueryParameter SECONDS = QueryParameter.number(
                    "seconds", "How far back the history goes. Default: 3600.")
            .between(MIN_SECONDS, MAX_SECONDS);

    private HistoryPeriod() {}

    /** Returns the period that a call asks for, or refuses it. */
    public static Duration of(ApiCall call) {
        String text = SECONDS.of(call).orElse("3600");
        long seconds = text.matches("[0-9]{1,9}") ? Long.parseLong(text) : 0;
        FieldChecks.that(
                seconds >= MIN_SECONDS && seconds <= MAX_SECONDS,
                SECONDS.name(),
                "a number from %d to %d".formatted(MIN_SECONDS, MAX_SECONDS),
                text);
        return Duration.ofSeconds(seconds);
    }
}
