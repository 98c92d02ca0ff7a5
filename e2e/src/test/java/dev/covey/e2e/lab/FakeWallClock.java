package dev.covey.e2e.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * Shifts the time of day of programs that use the C library, with libfaketime. The monotonic clock is left alone, as it
 * is on a machine whose wall clock is wrong.
 */
public final class FakeWallClock {

    private FakeWallClock() {}

    /** Returns the environment variables for an offset; skips the test without the library. */
    public static List<String> environment(Duration offset) {
        if (offset.isZero()) {
            return List.of();
        }
        Path library = Stream.of("x86_64", "aarch64")
                .map(cpu -> Path.of("/usr/lib", cpu + "-linux-gnu", "faketime"))
                .map(directory -> directory.resolve("libfaketime.so.1"))
                .filter(Files::exists)
                .findFirst()
                .orElseGet(() -> Assumptions.abort("needs the package faketime"));
        return List.of(
                "LD_PRELOAD=" + library,
                "FAKETIME=%+d".formatted(offset.toSeconds()),
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                // Files keep the times at which they were written.
                "NO_FAKE_STAT=1",
                // This workaround makes every wait of a JVM seconds long.
                "FAKETIME_FORCE_MONOTONIC_FIX=0");
    }
}
