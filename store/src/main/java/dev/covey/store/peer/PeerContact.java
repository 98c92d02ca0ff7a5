package dev.covey.store.peer;

import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/** When another member's etcd last sent something, and how far away that member is. Thread-safe. */
final class PeerContact {

    /** The shortest of this many polls is the round trip. The others may have waited for a processor. */
    private static final int POLLS = 10;

    private static final int RECENT_ROUND_TRIPS = 10;
    private static final int SILENT_JITTERS = 10;

    private final Clock clock;
    private final Deque<Duration> polls = new ArrayDeque<>(Collections.nCopies(POLLS, Duration.ZERO));
    private volatile long receivedAt;

    PeerContact(Clock clock) {
        this.clock = clock;
        this.receivedAt = clock.nanos();
    }

    /** Notes that bytes from the member's etcd have arrived. */
    void received() {
        receivedAt = clock.nanos();
    }

    /** Notes how long the member took to answer a poll. */
    synchronized void polled(Duration time) {
        polls.removeFirst();
        polls.addLast(time);
    }

    /**
     * Returns the time until the member counts as silent; zero or less if it does. The limit grows while polls are
     * delayed, because a busy machine also delays heartbeats (decision 44).
     */
    synchronized Duration untilSilent(Duration least) {
        Duration jitter = Collections.max(polls).minus(Collections.min(polls));
        return Collections.max(List.of(least, jitter.multipliedBy(SILENT_JITTERS)))
                .minus(silence());
    }

    private Duration silence() {
        return clock.since(receivedAt);
    }

    /**
     * Returns whether the member was heard within ten round trips and within the limit. Raft's heartbeats keep this
     * true for a distant member. For a near one it is mostly false, but asking that member costs little.
     */
    synchronized boolean isRecent(Duration limit) {
        Duration silence = silence();
        return silence.compareTo(limit) < 0
                && silence.compareTo(Collections.min(polls).multipliedBy(RECENT_ROUND_TRIPS)) < 0;
    }
}
