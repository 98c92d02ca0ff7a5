package dev.covey.agent.guests.watchdog;

import dev.covey.agent.platform.session.LeaseRenewal;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Tracks which singleton instances may run on this worker, and until when. The session renews the leases with each
 * heartbeat, and the container reconciler checks them. Thread-safe.
 */
public final class SingletonLeases implements LeaseRenewal {

    /** How long after a lease has expired the end of an instance may still be the watchdog's doing. */
    private static final Duration LAPSE_EFFECT = Duration.ofSeconds(30);

    private final LongSupplier clock;
    private final SingletonWatchdog watchdog;
    private final Map<String, Long> until;

    /** When each singleton got a lease again after one had expired. */
    private final Map<String, Long> renewedAfterLapse = new HashMap<>();

    private Set<String> wanted = Set.of();
    private Duration offered = Duration.ZERO;
    private Duration asked = Duration.ZERO;
    private long shortenedAt = Long.MIN_VALUE;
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
    @Override
    public synchronized boolean isNeeded() {
        return !wanted.isEmpty();
    }

    /** Returns whether a new singleton's lease has not been requested yet. */
    @Override
    public synchronized boolean hasUnrequested() {
        return urgent;
    }

    /**
     * Adds the singletons to a heartbeat, and asks for the lease that a master has offered last. Longer leases are
     * shortened first, because the masters will wait only that long for them.
     *
     * @return the time on the lease clock, for {@link #confirmed}
     */
    @Override
    public synchronized long request(Heartbeat.Builder heartbeat) {
        urgent = false;
        long now = now();
        if (wanted.isEmpty()) {
            return now;
        }
        boolean longer = asked.isPositive() && offered.compareTo(asked) > 0;
        if (offered.isPositive() && !offered.equals(asked) && (longer || shortenLeases(now))) {
            asked = offered;
        }
        heartbeat.addAllSingletons(new TreeSet<>(wanted)).setLeaseMillis(asked.toMillis());
        return now;
    }

    /** Returns whether the watchdog has the shorter deadlines. Answers to earlier heartbeats grant nothing any more. */
    private boolean shortenLeases(long now) {
        shortenedAt = now;
        until.replaceAll((_, end) -> Math.min(end, now + offered.toNanos()));
        return watchdog.updateLeases(Map.copyOf(until));
    }

    private long now() {
        return clock.getAsLong();
    }

    /** Extends the leases that the master confirmed, counting from when the heartbeat was sent. */
    @Override
    public void confirmed(HeartbeatSeen answer, long sentAt) {
        boolean news = false;
        synchronized (this) {
            if (!begun) {
                return; // keep the previous agent's leases for now
            }
            long now = now();

            long millis =
                    asked.isZero() ? answer.getLeaseMillis() : Math.min(answer.getLeaseMillis(), asked.toMillis());
            List<String> unconditional = answer.getSingletonsList();
            List<String> renewals = answer.getRenewalsList();
            List<String> granted = Stream.concat(
                            unconditional.stream(), renewals.stream().filter(each -> isValid(each, sentAt)))
                    .filter(each -> wanted.contains(each) && sentAt >= shortenedAt)
                    .toList();
            for (String each : granted) {
                news |= !isValid(each, now);
                if (until.containsKey(each) && !isValid(each, now)) {
                    renewedAfterLapse.put(each, now);
                }
                until.merge(each, sentAt + Duration.ofMillis(millis).toNanos(), Math::max);
            }
            offered = Duration.ofMillis(answer.getOfferedLeaseMillis());
            until.keySet().retainAll(wanted);
            renewedAfterLapse.keySet().retainAll(wanted);
            watchdog.updateLeases(Map.copyOf(until));
        }
        if (news) {
            grantListener.run();
        }
    }

    /** Returns whether a singleton has a valid lease. */
    public synchronized boolean mayRun(String singleton) {
        return isValid(singleton, now());
    }

    /** Returns whether any singleton has a valid lease, which a long wait for a master could cost it. */
    @Override
    public synchronized boolean holdsAny() {
        return wanted.stream().anyMatch(this::mayRun);
    }

    private boolean isValid(String singleton, long at) {
        return at < until.getOrDefault(singleton, Long.MIN_VALUE);
    }

    /** Returns whether the watchdog has had reason to stop a singleton since it was last {@link #started}. */
    public synchronized boolean hasLapsed(String singleton) {
        Long renewed = renewedAfterLapse.get(singleton);
        return (until.containsKey(singleton) && !mayRun(singleton))
                || (renewed != null && now() - renewed < LAPSE_EFFECT.toNanos());
    }

    /** Notes that a singleton has started, so that an earlier lapse cannot explain its end. */
    public synchronized void started(String singleton) {
        renewedAfterLapse.remove(singleton);
    }

    /** Puts a container under the watchdog and returns whether it has a valid lease. */
    public boolean watchAndCheck(String singleton, String container) throws IOException {
        watchdog.watch(singleton, container);
        return mayRun(singleton);
    }
}
