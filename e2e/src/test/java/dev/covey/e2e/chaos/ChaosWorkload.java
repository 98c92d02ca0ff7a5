package dev.covey.e2e.chaos;

import java.time.Duration;
import java.util.List;

/**
 * Uses or observes the cluster throughout a run, and records what it experiences. One thread calls {@link #tick}, and
 * others call the rest.
 */
interface ChaosWorkload {

    /** Creates what it needs in the cluster. */
    default void start() {}

    /** Makes one request or observation. It records the errors that faults can cause, and throws all others. */
    default void tick() {}

    /** The pause between two ticks. */
    default Duration interval() {
        return Duration.ofSeconds(1);
    }

    /** Throws unless it has fully worked since a time, in seconds of the run. It is called until it passes. */
    void assertHealthy(double since);

    /** Makes the checks that need a healthy cluster, once after each round. */
    default void afterRecovery(ChaosTimeline timeline) {}

    /** Makes its last checks and deletes what it has created. No tick follows. */
    default void finish(ChaosTimeline timeline) {}

    /** Checks all that it has recorded so far. */
    List<ChaosFinding> findings(ChaosTimeline timeline);
}
