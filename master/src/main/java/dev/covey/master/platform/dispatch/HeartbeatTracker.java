package dev.covey.master.platform.dispatch;

import dev.covey.model.cluster.FailoverSettings;
import dev.covey.runtime.time.SingletonTimeouts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks each node's last heartbeat and clock offset. Kept in memory only, so a new active master starts empty.
 * Thread-safe.
 *
 * <p>A stall is a period in which this master could not answer heartbeats. Stalls must not make nodes look
 * unresponsive, so every timestamp that this class returns is moved forward by the length of the stalls since that
 * timestamp. This adjustment can only delay fencing.
 */
public final class HeartbeatTracker {

    /** The dispatcher steps every second; what exceeds this between two steps is a stall. */
    private static final long STALL_NANOS = Duration.ofSeconds(2).toNanos();

    /** Two gaps of this length between the heartbeats of a session make a node slow for a while. */
    private static final long LATE_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long LATE_FOR_NANOS = Duration.ofMinutes(2).toNanos();

    /** Here and in the maps, times are those of a clock that stands still during stalls. */
    private record Beat(long nanos, Optional<Duration> ahead) {}

    private final LongSupplier clock;
    private final long since;
    private final Map<String, Long> lastTwoWayContact = new ConcurrentHashMap<>();
    private final Map<String, Beat> beats = new ConcurrentHashMap<>();
    private final Map<String, Long> gapAt = new ConcurrentHashMap<>();
    private final Map<String, Long> lateAt = new ConcurrentHashMap<>();
    private long listenedAt;
    private long resumedAt;
    private long stalled;

    HeartbeatTracker(LongSupplier clock) {
        this.clock = clock;
        since = clock.getAsLong();
        listenedAt = since;
        resumedAt = since;
    }

    /** Notes that this master runs and can answer heartbeats. */
    synchronized void listening() {
        long now = clock.getAsLong();
        long total = stalledUntil(now);
        resumedAt = total > stalled ? now : resumedAt;
        stalled = total;
        listenedAt = now;
    }

    /** Returns when this master's last stall ended. */
    synchronized long resumedAt() {
        return resumedAt;
    }

    private synchronized long stalledUntil(long now) {
        return stalled + Math.max(0, now - listenedAt - STALL_NANOS);
    }

    private long now() {
        long now = clock.getAsLong();
        return now - stalledUntil(now);
    }

    private long toMonotonic(long nanos) {
        return nanos + stalledUntil(clock.getAsLong());
    }

    /** Returns when this leader term began, in monotonic nanoseconds. */
    public long since() {
        return toMonotonic(since);
    }

    /** Returns when a node was last heard from in this leader term, in monotonic nanoseconds. */
    public Optional<Long> lastHeard(String node) {
        return Optional.ofNullable(beats.get(node)).map(beat -> toMonotonic(beat.nanos()));
    }

    /** Returns when a node last proved that it receives this master's messages. Registering does not count. */
    public Optional<Long> lastTwoWayContact(String node) {
        return Optional.ofNullable(lastTwoWayContact.get(node)).map(this::toMonotonic);
    }

    /** Returns whether the node's heartbeats have recently been seconds late more than once. */
    public boolean isLate(String node) {
        Long at = lateAt.get(node);
        return at != null && now() - at < LATE_FOR_NANOS;
    }

    /**
     * How far a node's wall clock was ahead of cluster time when it was last heard from; absent if cluster time was not
     * settled then.
     */
    public Optional<Duration> ahead(String node) {
        return Optional.ofNullable(beats.get(node)).flatMap(Beat::ahead);
    }

    /**
     * Records a heartbeat or a registration.
     *
     * @param sameSession whether the previous one came on the same connection
     * @return whether the node was unresponsive until now
     */
    boolean beat(String node, boolean sameSession, Optional<Duration> ahead) {
        long now = now();
        Beat before = beats.put(node, new Beat(now, ahead));
        boolean silent = before == null || now - before.nanos() >= LATE_NANOS;
        if (silent && sameSession) {
            Long previous = gapAt.put(node, now);
            if (previous != null && now - previous < LATE_FOR_NANOS) {
                lateAt.put(node, now);
            }
        }
        return silent;
    }

    void recordTwoWayContact(String node) {
        lastTwoWayContact.put(node, now());
    }

    /** Forgets a removed node, but keeps its last contact until its singletons' leases have certainly expired. */
    void forget(String node) {
        beats.remove(node);
        gapAt.remove(node);
        lateAt.remove(node);
        long expired = now()
                - new SingletonTimeouts(FailoverSettings.MAX_RESTART_TIMEOUT)
                        .rescheduled()
                        .toNanos();
        lastTwoWayContact
                .entrySet()
                .removeIf(each -> !beats.containsKey(each.getKey()) && each.getValue() - expired < 0);
    }
}
