package dev.covey.cli.command;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.EventStreamReader;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.LogLines;
import dev.covey.model.json.Json;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Prints the lines that a master has merged. It follows them across a change of master. Used once. */
public final class LogPrinter {
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** A worker whose clock or whose answer is behind by less than this loses no line at a new request. */
    private static final Duration OVERLAP = Duration.ofSeconds(30);

    private static final Duration LONGEST_GAP = Duration.ofHours(1);

    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    private final GlobalOptions options;
    private final LogOptions asked;
    private final boolean named;
    private final Map<String, Instant> printedUntil = new HashMap<>();
    private final Set<String> notices = new HashSet<>();

    /** Whether the lines that come now may have been printed already. */
    private boolean overlaps;

    /** From when a worker's lines may be missing. They are fetched once it answers again. */
    private Optional<Instant> missingSince = Optional.empty();

    private Instant start = Instant.EPOCH;

    /** Creates a printer. If it is {@code named}, each line starts with its instance. */
    public LogPrinter(GlobalOptions options, LogOptions asked, boolean named) {
        this.options = options;
        this.asked = asked;
        this.named = named;
    }

    /** Prints the logs of the resource at this path. Returns 1 if those of a present instance are missing, else 0. */
    public int print(String path, Map<String, Object> more) {
        InstantSource clock = ApiRequests.clusterTime(options);
        Map<String, Object> parameters = asked.parameters(clock);
        parameters.putAll(more);
        if (!asked.follow) {
            return read(open(path, parameters));
        }
        start = clock.instant();
        for (InputStream first = open(path, parameters); ; first = null) {
            try {
                var _ = read(first == null ? open(path, parameters) : first);
            } catch (CliException e) {
                if (e.exit() == ExitCode.NOT_FOUND) {
                    options.output().note("It is deleted.");
                    return 0;
                }
                if (e.exit() != ExitCode.UNAVAILABLE && e.exit() != ExitCode.UNKNOWN) {
                    throw e;
                }
            }
            LockSupport.parkNanos(RETRY_AFTER.toNanos());
            overlaps = true;
            parameters.remove("lines");
            parameters.put(
                    "since",
                    missingSince
                            .filter(time -> time.isAfter(resumeAt().minus(LONGEST_GAP)))
                            .orElse(resumeAt()));
        }
    }

    private Instant resumeAt() {
        return printedUntil.values().stream()
                .map(time -> time.minus(OVERLAP))
                .reduce(start, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    private InputStream open(String path, Map<String, Object> parameters) {
        return options.client()
                .events(parameters.entrySet().stream()
                        .map(each -> each.getKey() + "="
                                + URLEncoder.encode(each.getValue().toString(), StandardCharsets.UTF_8)
                                        .replace("+", "%20"))
                        .collect(Collectors.joining("&", path + "/logs?", "")));
    }

    private int read(InputStream stream) {
        boolean complete = true;
        try (EventStreamReader events = new EventStreamReader(stream)) {
            for (var event = events.next(); event.isPresent(); event = events.next()) {
                JsonNode item = event.get().item();
                switch (event.get().name()) {
                    case "lines" -> show(item);
                    case "notice" -> {
                        complete = false;
                        missingSince = missingSince.or(() -> Optional.of(resumeAt()));
                        note(CellFormatter.text(item.path("why")));
                    }
                    case "synced" -> {
                        overlaps = false;
                        missingSince = complete ? Optional.empty() : missingSince;
                    }
                    case "end" -> {
                        return item.path("code").asInt(0);
                    }
                    default -> {}
                }
            }
            throw new EOFException("the master closed the stream");
        } catch (IOException e) {
            throw new CliException(ExitCode.UNKNOWN, "The logs are incomplete: %s.".formatted(e.getMessage()));
        }
    }

    private void note(String text) {
        if (notices.add(text)) {
            options.output().note(text);
        }
    }

    private void show(JsonNode lines) {
        StringJoiner text = new StringJoiner("\n");
        boolean any = false;
        for (JsonNode line : lines) {
            if (!asked.follow || isNew(line)) {
                text.add(format(line));
                any = true;
            }
        }
        if (any) {
            options.output().value(text.toString());
        }
    }

    private boolean isNew(JsonNode line) {
        String instance = line.path("instance").asString("");
        Instant time = Instant.parse(line.path("time").asString(""));
        if (overlaps && !time.isAfter(printedUntil.getOrDefault(instance, Instant.MIN))) {
            return false;
        }
        printedUntil.put(instance, time);
        return true;
    }

    private String format(JsonNode line) {
        if (options.output().isMachineReadable()) {
            return Json.text(line);
        }
        return (asked.timestamps ? TIME.format(Instant.parse(line.path("time").asString(""))) + " " : "")
                + (named ? LogLines.printable(line.path("instance").asString("")) + " | " : "")
                + LogLines.printable(line.path("line").asString(""));
    }
}
