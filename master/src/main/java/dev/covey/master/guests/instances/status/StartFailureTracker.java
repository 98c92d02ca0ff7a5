package dev.covey.master.guests.instances.status;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tracks workers on which an instance keeps failing, so that it can be rescheduled. The times are measured within one
 * leader term. The next active master starts counting again, which costs at most one extra move. For one thread.
 */
final class StartFailureTracker {

    /** Long enough for a worker to try six starts. */
    private static final Duration FAILURE_THRESHOLD = Duration.ofMinutes(1);

    /** For one that cannot start at all. A deleted predecessor frees its port within this time. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(20);

    /** A failure to start is more often the worker's fault, so more workers are tried. */
    private static final int MAX_STARTS = 10;

    /** Somewhat longer than the maximum restart backoff. */
    private static final Duration RESET_AFTER = Duration.ofMinutes(2);

    /** How long a worker is avoided. */
    private static final Duration AVOID_FOR = Duration.ofHours(1);

    /** After failing on more workers than this, the instance is considered broken and stays put. */
    private static final int MOST = 3;

    private final Map<String, Trial> trials = new HashMap<>();
    private final Map<String, Map<String, Long>> failed = new HashMap<>();

    private record Trial(String node, long since, long last) {}

    /** Records that the instance is failing on this node. */
    void note(String instance, String node, boolean neverStarted, long now) {
        Trial trial = new Trial(node, since(trials.get(instance), node, now), now);
        trials.put(instance, trial);
        if (now - trial.since() >= (neverStarted ? START_TIMEOUT : FAILURE_THRESHOLD).toNanos()) {
            failed.computeIfAbsent(instance, _ -> new HashMap<>()).put(node, now);
        }
    }

    private static long since(@Nullable Trial before, String node, long now) {
        return before != null && before.node().equals(node) ? before.since() : now;
    }

    /** Returns for how long the instance has been failing on this node. */
    long nanosFailing(String instance, String node, long now) {
        return now - since(trials.get(instance), node, now);
    }

    /** Keeps an instance that still fails from trying its earlier workers again. */
    void keepAvoiding(String instance, long now) {
        Optional.ofNullable(failed.get(instance)).ifPresent(on -> on.replaceAll((_, _) -> now));
    }

    /** Discards what was noted on a worker on which the instance may have started since. */
    void forget(String instance, String node) {
        trials.remove(instance);
        Optional.ofNullable(failed.get(instance)).ifPresent(on -> on.remove(node));
    }

    /** Returns the workers to avoid for this instance. */
    Set<String> of(String instance) {
        return Set.copyOf(failed.getOrDefault(instance, Map.of()).keySet());
    }

    /** Returns whether the instance should move off this node. */
    boolean shouldMove(String instance, String node, boolean neverStarted) {
        Set<String> tried = of(instance);
        return tried.contains(node) && tried.size() <= (neverStarted ? MAX_STARTS : MOST);
    }

    /** Returns whether no instance has failed recently. */
    boolean isEmpty() {
        return trials.isEmpty();
    }

    /** Drops expired entries and those of all other instances. */
    void keepOnly(Set<String> instances, long now) {
        trials.keySet().retainAll(instances);
        trials.values().removeIf(trial -> now - trial.last() >= RESET_AFTER.toNanos());
        failed.keySet().retainAll(instances);
        failed.values().forEach(on -> on.values().removeIf(at -> now - at >= AVOID_FOR.toNanos()));
        failed.values().removeIf(Map::isEmpty);
    }
}
