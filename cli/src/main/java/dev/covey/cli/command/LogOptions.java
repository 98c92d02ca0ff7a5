package dev.covey.cli.command;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
            description = "Only lines from this time on, such as 2h, 2031-01-31 or 2031-01-31T12:00:00Z.")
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

    private static Instant past(String text, InstantSource clock) {
        return text.matches("[0-9]+[a-z]")
                ? clock.instant().minus(ApiRequests.parseDuration(text))
                : ApiRequests.parseInstant(text, clock);
    }
}
