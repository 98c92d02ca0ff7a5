package dev.covey.agent.guests.logs;

import dev.covey.model.json.Json;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.wire.request.LogPatterns;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Finds the lines that match an extended regular expression. It runs grep, which users know, and which is faster than
 * Java's expressions. Thread-safe.
 */
record LinePattern(String expression, boolean ignoreCase) {
    private static final TimeLimit TIME_LIMIT = TimeLimit.of(Duration.ofMinutes(2));
    private static final int FILES_AT_ONCE = 2_000;
    private static final int PROCESSES = Math.min(4, Runtime.getRuntime().availableProcessors());

    /** Some short expressions need gigabytes. */
    private static final String MEMORY_LIMIT = "--as=" + (256 << 20);

    /** Returns where the matching lines of each file begin. One that is deleted meanwhile has none. */
    Map<String, IntStream.Builder> matches(List<String> files, BooleanSupplier cancelled) throws IOException {
        Map<String, IntStream.Builder> found = new ConcurrentHashMap<>();
        Optional<IOException> failure = files.stream()
                .gather(Gatherers.windowFixed(Math.clamp(Math.ceilDiv(files.size(), PROCESSES), 1, FILES_AT_ONCE)))
                .takeWhile(_ -> !cancelled.getAsBoolean())
                .gather(Gatherers.mapConcurrent(PROCESSES, some -> {
                    try {
                        search(some, found);
                        return Optional.<IOException>empty();
                    } catch (IOException e) {
                        return Optional.of(e);
                    }
                }))
                .flatMap(Optional::stream)
                .findFirst();
        if (failure.isPresent()) {
            throw failure.get();
        }
        return found;
    }

    /** Throws if grep does not take the expression. */
    void check() throws IOException {
        ProgramResult result =
                grep(List.of("/dev/null")).input(Json.utf8(expression)).run(TIME_LIMIT);
        if (result.exitCode() > 1) {
            throw new IOException(LogPatterns.INVALID
                    + "is no extended regular expression: %s."
                            .formatted(result.text().replaceFirst("^grep: (-:1: )?", "")));
        }
    }

    /** The expression is its input, because every user can read arguments. */
    private ExternalProgram grep(List<String> files) {
        List<String> command = new ArrayList<>(List.of("prlimit", MEMORY_LIMIT, "nice", "grep", "-EaHbsZ", "-f", "-"));
        if (ignoreCase) {
            command.add("-i");
        }
        command.addAll(files);
        return ExternalProgram.of(command).variables(Map.of("LC_ALL", "C.UTF-8"));
    }

    private void search(List<String> files, Map<String, IntStream.Builder> found) throws IOException {
        try (RunningProgram grep =
                grep(files).errorsTo(ProcessBuilder.Redirect.DISCARD).start(TIME_LIMIT)) {
            try (OutputStream input = grep.input()) {
                input.write(Json.utf8(expression));
            }
            // Each line is FILE NUL OFFSET : TEXT. Line numbers would take half as long again.
            var _ = LineSplitter.split(grep.output(), (line, from, to) -> {
                int name = LineSplitter.indexOf(line, from, to, '\0');
                int number = LineSplitter.indexOf(line, name, to, ':');
                if (number < to) {
                    found.computeIfAbsent(
                                    new String(line, from, name - from, StandardCharsets.UTF_8),
                                    _ -> IntStream.builder())
                            .accept(Integer.parseInt(
                                    new String(line, name + 1, number - name - 1, StandardCharsets.US_ASCII)));
                }
            });
            if (grep.awaitExit() > 1 && files.stream().allMatch(file -> new File(file).exists())) {
                throw new IOException("The search has failed. Try a simpler pattern.");
            }
        }
    }
}
