package dev.covey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.FakeMaster.Answer;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command that waits goes on while its master restarts. */
final class WaitingTest {

    private static final String STARTED = """
            {"id": "x", "name": "x", "generation": 1, "attempt": 1, "running": true,
             "status": {"node": "n", "state": "Pending"}}""";

    @ParameterizedTest
    @CsvSource({
        "operation retry x, Succeeded",
        "backup save, Succeeded",
        "node prepare n, Succeeded",
        "node reboot --all --yes -o json, Succeeded",
        "instance migrate x, Succeeded",
        "volume update x --size 2G, Ready",
        "node drain n, ''"
    })
    void aCommandOutlastsARestartWithANewToken(String command, String state, @TempDir Path directory) {
        try (FakeMaster master = new FakeMaster(directory)) {
            Deque<Answer> restart = new ConcurrentLinkedDeque<>(List.of(
                    Answer.NONE,
                    Answer.NONE,
                    Answer.problem(503, "unavailable"),
                    Answer.problem(401, "unauthenticated")));
            master.answer(asked -> {
                if (!asked.method().equals("GET")
                        || master.asked().stream()
                                .allMatch(each -> each.method().equals("GET"))) {
                    return Answer.json(STARTED);
                }
                return Objects.requireNonNullElse(restart.poll(), Answer.json("""
                        {"id": "x", "attempt": 1, "items": [],
                         "status": {"state": "%s", "attempt": 1, "generation": 1}}""".formatted(state)));
            });

            CliRunner.Ended ended = CliRunner.run(directory, command.split(" ", -1));

            assertThat(ended.exit()).as(ended.err()).isZero();
            assertThat(restart).isEmpty();
        }
    }
}
