package dev.covey.agent.guests.watchdog;

import dev.covey.runtime.time.SingletonTimeouts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The file {@code renewed}, through which the stand-in for a dead agent gives the watchdog later deadlines. It has the
 * format of the feed. Thread-safe.
 */
public final class StandInLeases {
    private final Path directory;
    private final WatchdogFeed last;
    private final Map<String, WatchdogFeed.Container> renewed = new HashMap<>();

    /** Continues from the last feed in the watchdog's directory. */
    public StandInLeases(Path directory) throws IOException {
        this.directory = directory;
        this.last = WatchdogFeed.read(directory.resolve("feed"));
    }

    /** Returns when the agent last renewed a lease. */
    public Instant lastFed() throws IOException {
        return Files.getLastModifiedTime(directory.resolve("feed")).toInstant();
    }

    /** Returns whether the watchdog has containers, and no agent has renewed their leases since this began. */
    public boolean isNeeded() throws IOException {
        return !last.containers().isEmpty()
                && WatchdogFeed.read(directory.resolve("feed")).equals(last);
    }

    /**
     * Extends the leases of some instances. One that had run out when it was asked for stays so.
     *
     * @param askedAt nanoseconds since boot
     */
    public synchronized void extend(List<String> instances, long askedAt) throws IOException {
        last.containers().forEach((instance, container) -> {
            long until = Math.max(
                    container.until(), renewed.getOrDefault(instance, container).until());
            long next = askedAt + SingletonTimeouts.STAND_IN_LEASE.toNanos();
            if (instances.contains(instance) && askedAt < until && next > until) {
                renewed.put(instance, new WatchdogFeed.Container(container.id(), next));
            }
        });
        new WatchdogFeed(0, renewed).write(directory.resolve("renewed"), SingletonTimeouts.KILL_DELAY);
    }
}
