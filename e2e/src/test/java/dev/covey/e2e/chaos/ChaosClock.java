package dev.covey.e2e.chaos;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Converts the machine's clocks, which all test hosts share, to seconds since the start of a run. */
record ChaosClock(long startNanos, double startUptime, Instant startDate) {

    static ChaosClock start() {
        try {
            double uptime =
                    Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ", -1)[0]);
            return new ChaosClock(System.nanoTime(), uptime, Instant.now());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    double now() {
        return ofNanos(System.nanoTime());
    }

    double ofNanos(long nanos) {
        return (nanos - startNanos) / 1e9;
    }

    double ofUptime(double seconds) {
        return seconds - startUptime;
    }

    double ofDate(Instant date) {
        return Duration.between(startDate, date).toMillis() / 1e3;
    }
}
