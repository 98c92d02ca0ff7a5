package dev.covey.agent.platform.host;

import dev.covey.wire.v1.Uplink;
import java.io.IOException;
import java.util.Optional;

/**
 * A sample of a machine's CPU, memory, network and disk usage.
 *
 * @param cpu busy fraction of all cores since the previous sample, 0-1
 * @param memoryUsedBytes total minus available memory
 * @param receivedBytesPerSecond on all interfaces except loopback
 * @param diskTotalBytes of the file system that holds the data directory
 */
public record HostMetrics(
        double cpu,
        long memoryUsedBytes,
        long memoryTotalBytes,
        long receivedBytesPerSecond,
        long sentBytesPerSecond,
        long diskUsedBytes,
        long diskTotalBytes) {

    /** The value before the first sample. */
    public static final HostMetrics NONE = new HostMetrics(0, 0, 0, 0, 0, 0, 0);

    /** Samples a machine's metrics. Not thread-safe. */
    @FunctionalInterface
    public interface Source {
        /**
         * Takes a sample. Rates cover the time since the previous call and are zero on the first.
         *
         * @param now monotonic nanoseconds
         */
        HostMetrics read(long now) throws IOException;

        /** Returns the counters of the interface with the default route as of the last sample, if there is one. */
        default Optional<Uplink> uplink() {
            return Optional.empty();
        }
    }
}
