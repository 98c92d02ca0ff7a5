package dev.covey.master.guests.logs;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.http.SseWriter;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.SearchLogs;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Which lines a client wants.
 *
 * @param lines how many of each instance; empty for all
 */
public record LogFilter(
        Optional<Instant> since,
        Optional<Instant> until,
        String pattern,
        boolean ignoreCase,
        OptionalInt lines,
        boolean follow) {
    private static final int MAX_LINES = 100_000;
    private static final int USUAL_LINES = 100;
    private static final int MAX_PATTERN = 1_000;
    private static final Instant LAST_TIME = Instant.parse("2200-01-01T00:00:00Z");

    private static final QueryParameter SINCE =
            QueryParameter.text("since", "Only lines from this time on, in RFC 3339.");
    private static final QueryParameter UNTIL =
            QueryParameter.text("until", "Only lines before this time, in RFC 3339.");
    private static final QueryParameter GREP =
            QueryParameter.text("grep", "Only lines that match this extended regular expression.");
    private static final QueryParameter IGNORE_CASE =
            QueryParameter.flag("ignoreCase", "Lets the expression match in any case.");
    private static final QueryParameter LINES = QueryParameter.number(
            "lines",
            "How many of each instance's last lines, up to 100000. The deleted instances of a worker count as one. Default: all with since or grep, and else 100.");
    private static final QueryParameter FOLLOW = QueryParameter.flag("follow", "Keeps sending new lines.");

    /** Describes an endpoint that takes these parameters. */
    public static EndpointDoc doc(String tag, String whose) {
        return EndpointDoc.reads(tag, "Streams the logs of %s in order of time.".formatted(whose), SseWriter.TYPE)
                .with(SINCE, UNTIL, GREP, IGNORE_CASE, LINES, FOLLOW);
    }

    static LogFilter of(ApiCall call) {
        Optional<Instant> since = time(SINCE, call);
        Optional<Instant> until = time(UNTIL, call);
        String pattern = GREP.of(call).orElse("");
        FieldChecks.require(
                pattern.length() <= MAX_PATTERN && pattern.chars().noneMatch(c -> c == '\n' || c == 0),
                GREP.name(),
                "must be one line of at most 1000 characters.");
        FieldChecks.require(
                since.isEmpty() || until.isEmpty() || since.get().isBefore(until.get()),
                UNTIL.name(),
                "must be later than the start.");
        FieldChecks.require(
                until.isEmpty() || !FOLLOW.isSet(call), UNTIL.name(), "cannot be set when new lines are followed.");
        Optional<String> lines = LINES.of(call);
        lines.ifPresent(text -> FieldChecks.that(
                text.matches("[0-9]{1,6}") && Integer.parseInt(text) <= MAX_LINES,
                LINES.name(),
                "a number up to 100000",
                text));
        OptionalInt usual = since.isPresent() || !pattern.isEmpty() ? OptionalInt.empty() : OptionalInt.of(USUAL_LINES);
        return new LogFilter(
                since,
                until,
                pattern,
                IGNORE_CASE.isSet(call),
                lines.map(text -> OptionalInt.of(Integer.parseInt(text))).orElse(usual),
                FOLLOW.isSet(call));
    }

    private static Optional<Instant> time(QueryParameter parameter, ApiCall call) {
        return parameter.of(call).map(text -> {
            try {
                return Collections.min(
                        List.of(LAST_TIME, Collections.max(List.of(Instant.EPOCH.plusNanos(1), Instant.parse(text)))));
            } catch (DateTimeException _) {
                throw new ProblemException(
                        new Problem.Invalid(parameter.name(), "must be a time such as 2031-01-31T12:00:00Z."));
            }
        });
    }

    SearchLogs.Builder search(LogScope scope) {
        SearchLogs.Builder search = SearchLogs.newBuilder()
                .addAllOwners(scope.owners())
                .setInstance(scope.instance())
                .setPattern(pattern)
                .setIgnoreCase(ignoreCase)
                .setFollow(follow);
        since.ifPresent(time -> search.setSinceNanos(ChronoUnit.NANOS.between(Instant.EPOCH, time)));
        until.ifPresent(time -> search.setUntilNanos(ChronoUnit.NANOS.between(Instant.EPOCH, time)));
        lines.ifPresent(search::setLines);
        return search;
    }

    /** Returns the request for a log without times; empty if such a log cannot be filtered in this way. */
    Optional<ReadLog.Builder> plain() {
        return Optional.of(ReadLog.newBuilder()
                        .setFollow(follow)
                        .setLines(since.isPresent() ? 0 : lines.orElse(USUAL_LINES)))
                .filter(_ -> pattern.isEmpty() && until.isEmpty() && (since.isEmpty() || follow));
    }
}
