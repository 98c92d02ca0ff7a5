package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.FileSystemRoom;
import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiskPressureGuardTest extends ReconcilerFixture implements DiskPressureGuard.Containers {
    private static final long MB = 1_000_000;
    private final Map<String, DiskPressureGuard.Amount> used = new HashMap<>();
    private final List<String> killed = new ArrayList<>();
    private long freeBytes = 10_000 * MB;
    private long freeInodes = 100_000;
    private int measurements;

    @Override
    public Optional<Path> directory() {
        return Optional.of(Path.of("/"));
    }

    @Override
    public Map<String, DiskPressureGuard.Amount> measure() {
        measurements++;
        return Map.copyOf(used);
    }

    @Override
    public void kill(String instance) {
        killed.add(instance);
    }

    @Override
    public FileSystemRoom room(Path path) {
        return new FileSystemRoom(100_000 * MB, freeBytes, freeBytes, freeInodes);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # megabytes of a new container, of the database and of the host, the new one's files, who is stopped
            9900,   20,    0,     1, new
            100,  9500,    0,     1, database
            0,     200, 9700,     1, ''
            5000,   20,    0,     1, ''
            0,     200,    0, 99000, new
            """)
    void onlyTheContainerThatTookTheRestIsStopped(
            long ofNew, long ofDatabase, long ofHost, long files, String stopped, @TempDir Path ballast)
            throws IOException {
        Path first = Files.createDirectory(ballast.resolve("first"));
        Path last = Files.createDirectory(ballast.resolve("last"));
        var guard = new DiskPressureGuard(desired, this, new DiskBallast(ballast, HostPrograms.system()), blocks());
        want(item(true));
        used.put("database", new DiskPressureGuard.Amount(80_000 * MB, 500_000));
        guard.step(0);
        guard.step(Duration.ofHours(1).toNanos());
        assertThat(measurements).as("while nothing changes").isOne();

        used.put("database", new DiskPressureGuard.Amount((80_000 + ofDatabase) * MB, 500_000));
        used.put("new", new DiskPressureGuard.Amount(ofNew * MB, files));
        freeBytes -= (ofNew + ofDatabase + ofHost) * MB;
        freeInodes -= files;
        guard.step(Duration.ofHours(2).toNanos());
        guard.step(Duration.ofHours(3).toNanos());

        assertThat(String.join(",", killed)).isEqualTo(stopped);
        assertThat(blocks().all()).hasSameSizeAs(killed);
        assertThat(last).exists();
        assertThat(Files.exists(first)).isEqualTo(killed.isEmpty());
    }
}
