package dev.covey.agent.guests.watchdog;

import dev.covey.runtime.time.SingletonTimeouts;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/**
 * Tracks which singleton instances may run on this worker, and until when. The session renews the leases with each
 * heartbeat, and the container reconciler checks them. Thread-safe.
 */
public final class SingletonLeases {

    private final LongSupplier clock;
    private final SingletonWatchdog watchdog;
    private final Map<String, Long> until;
    private Set<String> wanted = Set.of();
    private boolean begun;
    private boolean urgent;
    private volatile Runnable requestListener = () -> {};
    private volatile Runnable grantListener = () -> {};

    /**
     * Resumes the leases that the watchdog already has.
     *
     * @param clock in nanoseconds; must run during suspend and never jump
     */
    public SingletonLeases(LongSupplier clock, SingletonWatchdog singletonWatchdog) {
        this.clock = clock;
        this.watchdog = singletonWatchdog;
        this.until = new HashMap<>(singletonWatchdog.leaseDeadlines());
    }

    /** Registers two listeners: for a change of the desired singletons, and for a newly granted lease. */
    public void onChange(Runnable requested, Runnable granted) {
        requestListener = requested;
        grantListener = granted;
    }

    /** Returns the watchdog that enforces the leases. */
    public SingletonWatchdog watchdog() {
        return watchdog;
    }

    /** Sets the singletons that are assigned to this worker. */
    public void setDesired(Set<String> singletons) {
        synchronized (this) {
            begun = true;
            if (singletons.equals(wanted)) {
                return;
            }
            urgent = !wanted.containsAll(singletons);
            wanted = Set.copyOf(singletons);
        }
        requestListener.run();
    }

    /** Returns whether any singleton is assigned to this worker. */
    public synchronized boolean isNeeded() {
        return !wanted.isEmpty();
    }

    /** Returns whether a new singleton's lease has not been requested yet. */
    public synchronized boolean hasUnrequested() {
        return urgent;
    }

    /** Returns the singletons for the next heartbeat and marks them as requested. */
    public synchronized Set<String> nextRequest() {
        urgent = false;
        return new TreeSet<>(wanted);
    }

    /** Returns the time on the lease clock. Read it before sending a heartbeat. */
    public long now() {
        return clock.getAsLong();
    }

    /** Extends the leases that the master confirmed, counting from when the heartbeat was sent. */
    public void confirmed(Collection<String> singletons, long sentAt) {
        boolean news = false;
        synchronized (this) {
            if (!begun) {
                return; // keep the previous agent's leases for now
            }
            long now = now();
            long end = sentAt + SingletonTimeouts.STOPPED.toNanos();
            for (String each : singletons) {
                if (wanted.contains(each)) {
                    news |= until.getOrDefault(each, Long.MIN_VALUE) <= now;
                    until.merge(each, end, Math::max);
                }
            }
            until.keySet().retainAll(wanted);
            watchdog.updateLeases(Map.copyOf(until));
        }
        if (news) {
            grantListener.run();
        }
    }

    /** Returns whether a singleton has a valid lease. */
    public synchronized boolean mayRun(String singleton) {
        return now() < until.getOrDefault(singleton, Long.MIN_VALUE);
    }

    /** Puts a container under the watchdog and returns whether it has a valid lease. */
    public boolean watchAndCheck(String singleton, String container) throws IOException {
        watchdog.watch(singleton, container);
        return mayRun(singleton);
    }
}
