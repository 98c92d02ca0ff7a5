package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that all {@code logs} commands have. */
public final class LogOptions {
    @Option(
            names = {"-f", "--follow"},
            description = "Keep printing new lines.")
    public boolean follow;

    @Option(
            names = "--lines",
            paramLabel = "N",
            description = "How many of each instance's last lines. Defaults to 100, and to all with --since or --grep.")
    public @Nullable Integer lines;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "Only lines from this time on, such as 2h, 12:00, 2031-01-31 or 2031-01-31T12:00Z.")
    @Nullable
    String since;

    @Option(names = "--until", paramLabel = "TIME", description = "Only lines before this time.")
    @Nullable
    String until;

    @Option(names = "--grep", paramLabel = "PATTERN", description = "Only lines that match this, as with grep -E.")
    @Nullable
    String grep;

    @Option(
            names = {"-i", "--ignore-case"},
            description = "Let the pattern match in any case.")
    boolean ignoreCase;

    @Option(
            names = {"-t", "--timestamps"},
            description = "Print the time of each line.")
    boolean timestamps;

    /** Returns whether they ask for nothing but the end of a log. */
    public boolean wantsOnlyTail() {
        return since == null && until == null && grep == null && !timestamps;
    }

    /** Returns the parameters of the request. */
    Map<String, Object> parameters(InstantSource clock) {
        Map<String, Object> all = new TreeMap<>();
        Optional.ofNullable(since).ifPresent(text -> all.put("since", past(text, clock)));
        Optional.ofNullable(until).ifPresent(text -> all.put("until", past(text, clock)));
        Optional.ofNullable(grep).ifPresent(text -> all.put("grep", text));
        Optional.ofNullable(lines).ifPresent(count -> all.put("lines", count));
        all.put("ignoreCase", ignoreCase);
        all.put("follow", follow);
        return all;
    }

    /** A time without an offset is this machine's, as in the console. */
    static Instant past(String text, InstantSource clock) {
        if (text.matches("([0-9]+[a-z])+")) {
            return clock.instant()
                    .minus(Stream.of(text.split("(?<=[a-z])"))
                            .map(ApiRequests::parseDuration)
                            .reduce(Duration.ZERO, Duration::plus));
        }
        try {
            String full = text.strip().replace(' ', 'T').replaceFirst("^[0-9-]{10}$", "$0T00:00");
            ZoneId zone = ZoneId.systemDefault();
            return full.matches("[0-9:]+")
                    ? LocalDate.ofInstant(clock.instant(), zone)
                            .atTime(LocalTime.parse(full))
                            .atZone(zone)
                            .toInstant()
                    : full.matches(".*T.*[Z+-].*")
                            ? OffsetDateTime.parse(full).toInstant()
                            : LocalDateTime.parse(full).atZone(zone).toInstant();
        } catch (DateTimeException _) {
            throw new CliException(
                    ExitCode.USAGE,
                    "'%s' is no time such as 1h30m, 12:00, 2031-01-31, '2031-01-31 12:00:30' or 2031-01-31T12:00Z."
                            .formatted(CellFormatter.quoted(text)));
        }
    }
}
