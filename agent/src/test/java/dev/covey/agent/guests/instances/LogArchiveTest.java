package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.json.Json;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogArchiveTest {
    private final FakeClock clock = new FakeClock();
    private final Path directory;
    private final LogArchive archive;

    LogArchiveTest(@TempDir Path directory) {
        this.directory = directory;
        archive = new LogArchive(directory, clock);
    }

    private void save(String instance, String... output) throws IOException {
        LogArchive.LogTail tail = new LogArchive.LogTail();
        Stream.of(output).map(Json::utf8).forEach(tail::append);
        archive.save(instance, tail);
    }

    @Test
    void theLastLinesCanBeReadForADay() throws IOException {
        save("a", "one\ntw", "o\nthree\n");
        clock.advance(Duration.ofHours(23));
        archive.step(0);
        assertThat(archive.read("a", 2).orElseThrow()).asString().isEqualTo("two\nthree\n");
        clock.advance(Duration.ofHours(2));
        archive.step(0);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void sizeAndNumberOfLogsAreBounded() throws IOException {
        for (int i = 0; i < LogArchive.MAX_LOGS; i++) {
            Files.setLastModifiedTime(Files.createFile(directory.resolve(i + ".log")), FileTime.from(clock.instant()));
            clock.advance(Duration.ofSeconds(1));
        }
        save("a", "x".repeat(1 << 20), "end");
        assertThat(archive.read("a", 9).orElseThrow())
                .hasSize(LogArchive.MAX_BYTES)
                .asString()
                .endsWith("end");
        assertThat(archive.read("0", 9)).isEmpty();
        assertThat(archive.read("1", 9)).isPresent();
    }

    @Test
    void anIdCannotNameAnotherFile() {
        assertThatThrownBy(() -> archive.read("../podman", 9)).hasMessageContaining("malformed");
    }
}
