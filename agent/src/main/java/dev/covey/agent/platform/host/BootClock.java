package dev.covey.agent.platform.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Reads the time since boot in nanoseconds, with a resolution of 10 ms. The clock never jumps, runs during suspend, and
 * is shared by all processes. Thread-safe.
 *
 * @param uptime the file to read, such as {@code /proc/uptime}
 */
public record BootClock(Path uptime) implements LongSupplier {

    @Override
    public long getAsLong() {
        try {
            String text = Files.readString(uptime, StandardCharsets.US_ASCII);
            String[] parts = text.substring(0, text.indexOf(' ')).split("\\.", -1);
            return Duration.ofSeconds(Long.parseLong(parts[0]))
                    .plusMillis(10 * Long.parseLong(parts[1]))
                    .toNanos();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
