package dev.covey.master.elastic.openstack;

import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delays retries after a cloud operation fails. A master that has no record of a failure starts the delay when it first
 * observes the failure. Safe for use by many threads.
 */
final class CloudRetryBackoff {

    private static final Duration LONG = Duration.ofSeconds(30);

    private final Clock clock;
    private final Map<String, Pause> byOwner = new ConcurrentHashMap<>();

    CloudRetryBackoff(Clock clock) {
        this.clock = clock;
    }

    /**
     * A backoff in progress.
     *
     * @param goal what was attempted; a different goal is not delayed
     * @param refusal why the request was rejected; empty if it failed later
     */
    private record Pause(String goal, String refusal, long begun) {}

    /** Starts a backoff. */
    void begin(String owner, String goal, String refusal) {
        byOwner.put(owner, new Pause(goal, refusal, clock.nanos()));
    }

    /** Returns why this goal was recently rejected; empty if it may be requested. */
    Optional<String> refusal(String owner, String goal) {
        return Optional.ofNullable(byOwner.get(owner))
                .filter(pause -> pause.goal().equals(goal) && !isOver(pause))
                .map(Pause::refusal)
                .filter(refusal -> !refusal.isEmpty());
    }

    /** Returns whether a retry is due. The first call for a failure starts the backoff. */
    boolean isOver(String owner, String goal) {
        Pause pause = byOwner.get(owner);
        if (pause == null || !pause.goal().equals(goal)) {
            begin(owner, goal, "");
            return false;
        }
        return isOver(pause);
    }

    private boolean isOver(Pause pause) {
        return clock.since(pause.begun()).compareTo(LONG) >= 0;
    }

    /** Clears the backoff once a new attempt has started. */
    void end(String owner) {
        byOwner.remove(owner);
    }
}
