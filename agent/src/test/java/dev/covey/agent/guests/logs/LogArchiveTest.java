package dev.covey.agent.guests.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.json.Json;
import dev.covey.runtime.time.FakeClock;
import dev.covey.wire.v1.SearchLogs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogArchiveTest {
    private static final LogSource FIRST = new LogSource("a", "web-1", "web");
    private static final LogSource SECOND = new LogSource("b", "web-2", "web");
    private static final LogSource OTHER = new LogSource("c", "db-1", "db");

    private final FakeClock clock = new FakeClock();
    private final long start = LogArchive.nanos(clock.instant());
    private final Path directory;
    private LogArchive archive;

    LogArchiveTest(@TempDir Path directory) {
        this.directory = directory;
        archive = new LogArchive(directory, clock, 1 << 20);
    }

    private void write(LogSource source, long at, String text) throws IOException {
        archive.append(source, 0, List.of(new OutputLine(start + at, false, true, Json.utf8(text))));
    }

    private static SearchLogs.Builder of(String owner) {
        return SearchLogs.newBuilder().addOwners(owner);
    }

    private LogCursor cursor(SearchLogs.Builder query) throws IOException {
        return new LogCursor(archive, query.build(), 0, () -> false);
    }

    private static List<String> next(LogCursor cursor) throws IOException {
        List<String> lines = new ArrayList<>();
        cursor.read((instance, line) -> lines.add(instance + " " + new String(line.text(), StandardCharsets.UTF_8)));
        return lines;
    }

    private List<String> read(SearchLogs.Builder query) throws IOException {
        return next(cursor(query));
    }

    @Test
    void theLinesOfAServiceAreMergedByTimeAlsoAfterARestart() throws IOException {
        write(FIRST, 1, "one");
        write(FIRST, 3, "three");
        write(SECOND, 2, "two");
        write(OTHER, 2, "not this");

        archive = new LogArchive(directory, clock);
        write(SECOND, 4, "four");

        assertThat(read(of("web"))).containsExactly("web-1 one", "web-2 two", "web-1 three", "web-2 four");
        assertThat(read(SearchLogs.newBuilder().setInstance("web-1"))).containsExactly("web-1 one", "web-1 three");
    }

    @Test
    void timesAPatternAndALimitNarrowTheAnswer() throws IOException {
        for (int second = 1; second <= 6; second++) {
            write(FIRST, second, (second % 2 == 0 ? "Größe " : "ok ") + second);
        }

        assertThat(read(of("web").setSinceNanos(start + 2).setUntilNanos(start + 4)))
                .containsExactly("web-1 Größe 2", "web-1 ok 3");
        assertThat(read(of("web").setPattern("^(GRÖ|x)").setIgnoreCase(true).setLines(2)))
                .containsExactly("web-1 Größe 4", "web-1 Größe 6");
        assertThat(read(of("web").setPattern("--help"))).isEmpty();
        assertThatThrownBy(() -> cursor(of("web").setPattern("a(b"))).hasMessageContaining("regular expression");
    }

    @Test
    void aVersionLeavesOutOnlyWhatOtherVersionsHaveWritten() throws IOException {
        for (int version : List.of(1, 2)) {
            archive.append(
                    OTHER, version, List.of(new OutputLine(start + version, false, true, Json.utf8("v" + version))));
        }
        write(FIRST, 3, "stateless");

        assertThat(next(new LogCursor(archive, of("db").addOwners("web").build(), 2, () -> false)))
                .containsExactly("db-1 v2", "web-1 stateless");
    }

    @Test
    void aFollowerGetsEachLineOnceAlsoOfALaterInstance() throws IOException {
        write(FIRST, 1, "one");
        LogCursor cursor = cursor(of("web"));
        assertThat(next(cursor)).containsExactly("web-1 one");

        write(FIRST, 2, "two");
        write(SECOND, 3, "three");

        assertThat(next(cursor)).containsExactly("web-1 two", "web-2 three");
        assertThat(next(cursor)).isEmpty();
    }

    @Test
    void logsExpireAfterAWeekExceptTheLastWordsOfAContainerThatExists() throws IOException {
        write(FIRST, 1, "deleted");
        write(SECOND, 2, "silent since");
        archive.setPresent(Set.of(SECOND.instance()));

        clock.advance(Duration.ofDays(6));
        archive.step(clock.nanos());
        assertThat(read(of("web"))).hasSize(2);

        clock.advance(Duration.ofDays(2));
        archive.step(clock.nanos());
        assertThat(read(of("web"))).containsExactly("web-2 silent since");
    }

    @Test
    void aNoisyServiceDisplacesOnlyItsOwnLines() throws IOException {
        write(OTHER, 0, "rare");
        for (int run = 1; run <= 40; run++) {
            write(new LogSource("run-" + run, "web-" + run, "web"), run, "x".repeat(100_000));
        }
        archive.step(clock.nanos());

        assertThat(read(of("db"))).containsExactly("db-1 rare");
        assertThat(read(of("web"))).hasSizeBetween(5, 10).last().asString().startsWith("web-40 ");
    }

    @Test
    void theFileOfTheLastReleaseIsTakenOver() throws IOException {
        Files.writeString(directory.resolve("old.log"), "first\nlast\n");

        assertThat(read(SearchLogs.newBuilder().setInstance("old"))).containsExactly("old first", "old last");
    }

    @Test
    void aPatternMatchesTheTextThatUsersSee() throws IOException {
        write(FIRST, 1, "\033[31mER\033[1mROR\033[0m größe\r");

        assertThat(read(of("web").setPattern("^ERROR größe$"))).containsExactly("web-1 ERROR größe");
    }
}
