package dev.covey.e2e.acceptance.masters;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.model.json.Json;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Checks histories with the program in {@code tools/test/linearizability}. Without it, the test is skipped. */
final class HistoryChecker {

    private final String program = TestMachines.program("covey-linearizability", "COVEY_LINEARIZABILITY");

    /**
     * Fails unless the history is found to be correct in time. Writes it into the directory, and on failure also
     * Porcupine's visualization.
     */
    void verify(List<RecordedAttempt> history, Path directory, Duration timeout) {
        Path file = directory.resolve("history.jsonl");
        Path visualization = directory.resolve("history.html");
        try {
            Files.createDirectories(directory);
            Files.deleteIfExists(visualization);
            Files.write(file, history.stream().map(Json::text).toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ShellRunner.Result result = ShellRunner.run(
                timeout.plusMinutes(1),
                List.of(program, file.toString(), visualization.toString(), timeout.toMillis() + "ms"));
        if (result.exit() != 0) {
            throw new AssertionError("%sThe checker ended with %d. History: %s%s"
                    .formatted(
                            result.output(),
                            result.exit(),
                            file,
                            Files.exists(visualization) ? "\nVisualization: " + visualization : ""));
        }
    }
}
