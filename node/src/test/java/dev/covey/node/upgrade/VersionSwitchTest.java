package dev.covey.node.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.directory.DataDirectory;
import dev.covey.node.directory.DirectoryLock;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The new version never becomes healthy, and the old one answers no health query. */
final class VersionSwitchTest {

    @ParameterizedTest
    @CsvSource({
        "local, true, old, so the node returned",
        "ordered, true, old, so the node returned",
        "ordered, false, old, so the node returned",
        "local, false, new, was not running"
    })
    void onlyTheRepairOfAStoppedNodeIsNotRolledBack(
            String attempt, boolean runs, String expected, String message, @TempDir Path place) throws IOException {
        Clock clock = Clock.system();
        DataDirectory directory = new DataDirectory(place.resolve("data"));
        directory.prepare();
        Path from = Files.createDirectory(place.resolve("old")).toRealPath();
        Path to = Files.createDirectory(place.resolve("new")).toRealPath();
        Files.createFile(from.resolve(".complete"));
        Instant expires = clock.instant().plus(Duration.ofHours(1));
        new SwitchRecord(attempt, from.toString(), to.toString(), 0, expires, Optional.empty()).write(directory);

        try (DirectoryLock _ = runs ? directory.lock() : null) {
            new VersionSwitch(directory, clock, _ -> {}).perform();
        }

        assertThat(place.resolve("covey").toRealPath()).hasFileName(expected);
        assertThat(SwitchRecord.read(directory).orElseThrow().failure(clock.instant()))
                .contains(message);
    }

    @ParameterizedTest
    @CsvSource({"new, ordered, ''", "old, another, Its restart was interrupted."})
    void aSwitchThatLostItsPowerEndsAtTheNextOrder(String running, String attempt, String failure, @TempDir Path place)
            throws IOException {
        Clock clock = Clock.system();
        DataDirectory directory = new DataDirectory(place.resolve("data"));
        directory.prepare();
        Instant expires = clock.instant().plus(Duration.ofHours(1));
        new SwitchRecord("ordered", "/opt/old", "/opt/new", 180, expires, Optional.empty()).write(directory);
        VersionSwitch next = new VersionSwitch(directory, clock, _ -> {});

        assertThat(next.isAlive()).isFalse();
        assertThat(next.resume(attempt, new InstalledVersions(Path.of("/opt", running)))
                        .outcome())
                .contains(failure);
    }
}
