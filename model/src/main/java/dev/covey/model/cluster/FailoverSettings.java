package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import java.time.Duration;

/**
 * How the cluster treats the singletons of a node that is unresponsive, or that has announced its absence.
 *
 * @param singletonLeaseMillis how long a singleton keeps running without a master's confirmation: 8,000 to 300,000
 * @param restartTimeoutMillis how long a node may stay offline after it has announced its absence: 30,000 to 3,600,000
 * @param shutdownPolicy what happens to a node's singletons when its machine reboots or powers off
 */
public record FailoverSettings(long singletonLeaseMillis, long restartTimeoutMillis, ShutdownPolicy shutdownPolicy) {

    /** The shortest lease. */
    public static final long MIN_LEASE_MILLIS = 8_000;

    /** The longest restart timeout, and therefore the longest lease that a master ever grants. */
    public static final Duration MAX_RESTART_TIMEOUT = Duration.ofHours(1);

    /** How long a replica's worker must have run before a failover from a worker that is late may lose writes. */
    public static final Duration COLD_START_WAIT = Duration.ofMinutes(10);

    /** The lease outlasts an election and a new session between continents, with time for a second attempt at each. */
    public static final FailoverSettings DEFAULT = new FailoverSettings(20_000, 300_000, ShutdownPolicy.MIGRATE);

    /** The model is the setting {@code shutdown_policy} of Proxmox VE. */
    public enum ShutdownPolicy {
        /** Singletons move to other workers with their data. One that cannot move waits for the node. */
        MIGRATE,
        /** Singletons shut down and wait for the node. */
        WAIT
    }

    public FailoverSettings {
        FieldChecks.range("singletonLeaseMillis", singletonLeaseMillis, MIN_LEASE_MILLIS, 300_000);
        FieldChecks.range("restartTimeoutMillis", restartTimeoutMillis, 30_000, MAX_RESTART_TIMEOUT.toMillis());
    }

    /** Returns the length of a singleton's lease while no planned absence needs a longer one. */
    public Duration singletonLease() {
        return Duration.ofMillis(singletonLeaseMillis);
    }

    /** Returns the length of a singleton's lease during a planned absence. */
    public Duration longestLease() {
        return Duration.ofMillis(Math.max(singletonLeaseMillis, restartTimeoutMillis));
    }

    /** Returns how long an announced absence may last before the node is lost. */
    public Duration restartTimeout() {
        return Duration.ofMillis(restartTimeoutMillis);
    }
}
