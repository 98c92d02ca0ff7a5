package dev.covey.e2e.acceptance.masters;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.e2e.acceptance.masters.RecordedAttempt.Request;
import dev.covey.e2e.acceptance.masters.RecordedAttempt.User;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The checker tells hand-written correct histories from wrong ones.
 *
 * <p>An attempt is written {@code ID METHOD STATUS [USER] [note=NOTE] [if=USER]}, and a user
 * {@code ORIGIN/GENERATION/NOTE}. The note of a write defaults to its id. Attempts follow each other, unless {@code &}
 * joins them. Each history starts with {@code a POST 201 a/1/a}. A user's number is the length of its origin.
 */
@Tag("integration")
final class HistoryCheckerTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            one at a time          | b PATCH 200 a/2/b; c POST 409; d DELETE 204; e GET 404; ff POST 201 ff/1/ff
            concurrent read        | b PATCH 200 a/2/b & c GET 200 a/1/a
            answer shows later one | b PATCH 200 a/3/c & c PATCH 200 a/3/c
            one If-Match wins      | b PATCH 412 if=a/1/a & c PATCH 200 a/2/c if=a/1/a
            nothing to change      | b PATCH 200 a/1/a note=a; c GET 200 a/1/a
            unknown, applied late  | b PATCH 0; c GET 200 a/1/a; d GET 200 a/2/b
            unknown, never applied | b PATCH 504; c DELETE 0; d GET 200 a/1/a
            resend applied once    | b PATCH 0; c PATCH 200 a/3/c; b PATCH 200 a/3/c; d GET 200 a/3/c
            applied after refusal  | bb POST 0; bb POST 409; c DELETE 204; d GET 200 bb/1/bb
            """)
    void aCorrectHistoryPasses(String name, String history, @TempDir Path directory) {
        HistoryChecker checker = new HistoryChecker();
        assertThatCode(() -> checker.verify(parse(history), directory, TIMEOUT))
                .as(name)
                .doesNotThrowAnyException();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            stale read            | b PATCH 200 a/2/b; c GET 200 a/1/a
            stale 404             | b GET 404
            stale 409             | b DELETE 204; cc POST 409
            stale 412             | b PATCH 200 a/2/b; c PATCH 412 if=a/2/b
            stale empty plan      | b PATCH 200 a/2/b; c PATCH 200 note=a; d GET 200 a/2/b
            answer before write   | b PATCH 200 a/1/a
            lost write            | b PATCH 200 & c PATCH 200; d GET 200 a/2/c
            read that vanishes    | b PATCH 0; c GET 200 a/2/b; d GET 200 a/1/a
            both If-Match win     | b PATCH 200 if=a/1/a & c PATCH 200 if=a/1/a
            both creations win    | b DELETE 204; cc POST 201 cc/1/cc & ddd POST 201 ddd/1/ddd
            applied despite 503   | b PATCH 503; c GET 200 a/2/b
            resend applied twice  | b PATCH 0; c PATCH 200 a/3/c; b PATCH 200 a/4/b
            repeat applied twice  | b DELETE 204; cc POST 201 cc/1/cc; b DELETE 204; d GET 404
            applied, then refused | b DELETE 0; c GET 404; b DELETE 404
            """)
    void aHistoryThatIsNotLinearizableFails(String name, String history, @TempDir Path directory) {
        HistoryChecker checker = new HistoryChecker();
        assertThatThrownBy(() -> checker.verify(parse(history), directory, TIMEOUT), name)
                .hasMessageContainingAll("is not linearizable", "history.jsonl", "history.html");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            share the number               | b DELETE 204; c POST 201 c/1/c
            shows another user             | b DELETE 204; cc POST 201 a/1/a
            refused when it was sent again | a POST 409
            No fault explains              | b PATCH 500
            """)
    void aWrongAnswerFails(String message, String history, @TempDir Path directory) {
        HistoryChecker checker = new HistoryChecker();
        assertThatThrownBy(() -> checker.verify(parse(history), directory, TIMEOUT))
                .hasMessageContaining(message);
    }

    @Test
    void aSearchThatRunsOutOfTimeFails(@TempDir Path directory) {
        HistoryChecker checker = new HistoryChecker();
        StringBuilder history = new StringBuilder();
        for (int i = 0; i < 40; i++) {
            history.append("p").append(i).append(" PATCH 0; ");
        }
        List<RecordedAttempt> hard = parse(history + "z GET 404");
        assertThatThrownBy(() -> checker.verify(hard, directory, Duration.ofMillis(100)))
                .hasMessageContaining("The time ran out");
    }

    private static List<RecordedAttempt> parse(String history) {
        List<RecordedAttempt> attempts = new ArrayList<>();
        long time = 0;
        for (String concurrent : ("a POST 201 a/1/a; " + history).split("; ", -1)) {
            time += 10;
            for (String text : concurrent.split(" & ", -1)) {
                attempts.add(attempt(attempts.size(), time, List.of(text.split(" "))));
            }
        }
        return attempts;
    }

    private static RecordedAttempt attempt(int client, long time, List<String> words) {
        String id = words.getFirst();
        Optional<String> note = option(words, "note=").or(() -> Optional.of(id));
        Request request =
                new Request(id, words.get(1), "key", note, option(words, "if=").map(HistoryCheckerTest::user));
        Optional<User> answer = words.stream()
                .skip(3)
                .filter(word -> !word.contains("="))
                .findFirst()
                .map(HistoryCheckerTest::user);
        return new RecordedAttempt(
                client, "one", request, time, time + 5, Integer.parseInt(words.get(2)), false, answer);
    }

    private static Optional<String> option(List<String> words, String prefix) {
        return words.stream()
                .filter(word -> word.startsWith(prefix))
                .findFirst()
                .map(word -> word.substring(prefix.length()));
    }

    private static User user(String text) {
        String[] parts = text.split("/", -1);
        return new User("key", parts[0], Long.parseLong(parts[1]), parts[2], parts[0].length(), "");
    }
}
