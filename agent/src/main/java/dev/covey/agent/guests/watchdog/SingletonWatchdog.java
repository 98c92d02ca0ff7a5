package dev.covey.agent.guests.watchdog;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

/**
 * Stops singleton instances whose lease has expired, even if the agent hangs or dies. Times are nanoseconds on the
 * clock of {@link SingletonLeases}. Thread-safe.
 */
public interface SingletonWatchdog {

    /** Returns whether this machine can run a watchdog. */
    boolean isAvailable();

    /** Returns the lease deadlines by instance, including those that a previous agent set. */
    Map<String, Long> leaseDeadlines();

    /**
     * Replaces all lease deadlines; instances without one may not run. Does not block.
     *
     * @return false if the watchdog still has the previous deadlines
     */
    boolean updateLeases(Map<String, Long> until);

    /**
     * Starts watching a container before it is started, and waits for the watchdog to confirm.
     *
     * @throws IOException if the watchdog is not running
     */
    void watch(String instance, String container) throws IOException;

    /** Stops watching instances that have been deleted or are no singletons any more. */
    void unwatch(Set<String> instances) throws IOException;
}
