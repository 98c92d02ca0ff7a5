package dev.covey.agent.cluster.files;

import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the node's replica of the configuration files up to date. It synchronizes when a heartbeat announces a change,
 * and before reads. At most one background synchronization runs at a time, and none runs while the files are unused.
 * Thread-safe.
 */
public final class ConfigSynchronizer {
    /** A read does not ask the master if a synchronization ended this recently. */
    private static final Duration FRESH = Duration.ofMillis(100);

    /** A synchronization that takes longer no longer delays reads. */
    private static final Duration READ_WAIT = Duration.ofMillis(500);

    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final int FAILURES_BEFORE_WARNING = 3;

    private final ConfigReplica replica;
    private final StatusReporter report;
    private final Executor executor;
    private final Clock clock;
    private CountDownLatch running = new CountDownLatch(0);
    private long startedAt;
    private long endedAt;
    private int failures;
    private long announced;
    private long synced;

    /** Creates a synchronizer that reports lasting failures as warnings of the node. */
    public ConfigSynchronizer(ConfigReplica replica, StatusReporter report, Executor executor, Clock clock) {
        this.replica = replica;
        this.report = report;
        this.executor = executor;
        this.clock = clock;
        endedAt = clock.nanos() - RETRY.toNanos();
        // The cluster may have been restored to a time before the first file.
        synced = replica.snapshot().position().version() == 0 ? 0 : -1;
    }

    /** Takes the revision from a heartbeat reply. Does not block. */
    public synchronized void onRevision(long revision) {
        announced = revision;
        if (announced != synced || (failures > 0 && announced != 0)) {
            start();
        }
    }

    /** Waits briefly for the latest changes, unless the last attempt has failed. */
    void refresh() throws InterruptedException {
        CountDownLatch done;
        Duration wait;
        synchronized (this) {
            if (failures > 0) {
                return;
            }
            start();
            done = running;
            wait = READ_WAIT.minus(clock.since(startedAt));
        }
        boolean _ = done.await(wait.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void start() {
        if (running.getCount() == 0 && clock.since(endedAt).compareTo(failures == 0 ? FRESH : RETRY) > 0) {
            running = new CountDownLatch(1);
            startedAt = clock.nanos();
            long revision = announced;
            executor.execute(() -> run(revision));
        }
    }

    private void run(long revision) {
        List<String> warnings = List.of();
        try {
            replica.sync(Optional.empty());
        } catch (RuntimeException e) {
            warnings = List.of("Configuration files are out of date: " + e.getMessage());
        }
        synchronized (this) {
            failures = warnings.isEmpty() ? 0 : failures + 1;
            synced = failures == 0 ? revision : synced;
            endedAt = clock.nanos();
            running.countDown();
            report.warnings(
                    "config-sync", failures >= FAILURES_BEFORE_WARNING && announced != 0 ? warnings : List.of());
        }
    }
}
