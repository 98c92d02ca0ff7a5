package dev.covey.master.dispatch;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks each node's last heartbeat and clock offset. Kept in memory only, so a new active master
 * starts empty. Thread-safe.
 */
public final class HeartbeatTracker {
    private record Beat(long nanos, Optional<Duration> ahead) {}

    private final Map<String, Long> lastTwoWayContact = new ConcurrentHashMap<>();

    private final Map<String, Beat> beats = new ConcurrentHashMap<>();

    /** Returns when a node was last heard from in this leader term, in monotonic nanoseconds. */
    public Optional<Long> lastHeard(String node) {
        return Optional.ofNullable(beats.get(node)).map(Beat::nanos);
    }

    /**
     * Returns when a node last proved that it receives this master's messages. Registering does not
     * count.
     */
    public Optional<Long> lastTwoWayContact(String node) {
        return Optional.ofNullable(lastTwoWayContact.get(node));
    }

    /**
     * How far a node's wall clock was ahead of cluster time when it was last heard from; absent if
     * cluster time was not settled then.
     */
    public Optional<Duration> ahead(String node) {
        return Optional.ofNullable(beats.get(node)).flatMap(Beat::ahead);
    }

    /** Records a heartbeat and returns the time of the previous one. */
    Optional<Long> beat(String node, long nanos, Optional<Duration> ahead) {
        Beat before = beats.put(node, new Beat(nanos, ahead));
        return Optional.ofNullable(before).map(Beat::nanos);
    }

    void recordTwoWayContact(String node, long nanos) {
        lastTwoWayContact.put(node, nanos);
    }

    void forget(String node) {
        beats.remove(node);
        lastTwoWayContact.remove(node);
    }
}
