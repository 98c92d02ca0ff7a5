package dev.covey.agent.platform.health;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.task.StepLoop;
import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Measures free space and the time of a sync. Three samples in a row must agree before an alert begins or ends. One
 * thread steps it and may block on the disk; any thread may read it.
 */
final class DiskMonitor implements StepLoop.Step {

    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration RECHECK = Duration.ofSeconds(1);
    private static final int SAMPLES = 3;

    /** Writes one block and returns when it is on the disk. */
    @FunctionalInterface
    interface Sync {
        void run() throws IOException;
    }

    private final Supplier<DiskSpace> space;
    private final Sync sync;
    private final Clock clock;
    private final Duration threshold;
    private final Debounced capacity = new Debounced();
    private final Debounced latency = new Debounced();
    private volatile OptionalLong syncingSince = OptionalLong.empty();

    DiskMonitor(Supplier<DiskSpace> space, Sync sync, Clock clock, Duration threshold) {
        this.space = space;
        this.sync = sync;
        this.clock = clock;
        this.threshold = threshold;
        // A restart must not clear the alert about a disk that is still full.
        capacity.alert = space.get().alert();
    }

    @Override
    public Duration step(long now) {
        Optional<HostAlert> shortage = space.get().alert();
        syncingSince = OptionalLong.of(now);
        try {
            sync.run();
            Duration took = clock.since(now);
            latency.sample(took.compareTo(threshold) < 0 ? Optional.empty() : slow(took.toMillis() + " ms"));
        } catch (IOException e) {
            // A quota, a lack of inodes or a read-only mount has the effect of a full disk.
            HostAlert failed =
                    new HostAlert(HostAlert.Cause.DISK_FULL, "The disk refuses writes: " + e.getMessage() + ".");
            shortage = shortage.filter(alert -> alert.cause() == failed.cause()).or(() -> Optional.of(failed));
        } finally {
            syncingSince = OptionalLong.empty();
        }
        capacity.sample(shortage);
        return capacity.differing + latency.differing > 0 ? RECHECK : INTERVAL;
    }

    List<HostAlert> alerts() {
        List<HostAlert> alerts = new ArrayList<>();
        capacity.alert.ifPresent(alerts::add);
        latency.alert.or(this::hung).ifPresent(alerts::add);
        return alerts;
    }

    /** A sync that never returns gives no sample. */
    private Optional<HostAlert> hung() {
        Duration limit = threshold.multipliedBy(40);
        OptionalLong since = syncingSince;
        return since.isPresent() && clock.since(since.getAsLong()).compareTo(limit) > 0
                ? slow("more than " + limit.toSeconds() + " s")
                : Optional.empty();
    }

    private static Optional<HostAlert> slow(String time) {
        return Optional.of(new HostAlert(HostAlert.Cause.DISK_SLOW, "The disk takes " + time + " to sync."));
    }

    private static final class Debounced {
        volatile Optional<HostAlert> alert = Optional.empty();
        int differing;

        void sample(Optional<HostAlert> found) {
            if (found.map(HostAlert::cause).equals(alert.map(HostAlert::cause))) {
                differing = 0;
            } else if (++differing == SAMPLES) {
                differing = 0;
                alert = found;
            }
        }
    }
}
