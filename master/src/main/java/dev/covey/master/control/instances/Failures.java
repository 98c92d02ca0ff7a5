package dev.covey.master.control.instances;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Workers on which instances do not run, although they are started there again and again: another
 * worker is to try. By this reign's clock; the next one counts again, which costs a move at most.
 * For one thread.
 */
final class Failures {

    /** In this time its worker has started it six times. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** For one that cannot start at all. A deleted predecessor frees its port within this time. */
    private static final Duration START_PATIENCE = Duration.ofSeconds(20);

    /** A failure to start is more often the worker's fault, so more workers are tried. */
    private static final int MOST_STARTS = 10;

    /** The longest time between two such starts, and some more. */
    private static final Duration CALM = Duration.ofMinutes(2);

    /** How long a worker is not tried again. */
    private static final Duration MEMORY = Duration.ofHours(1);

    /** After so many workers it is the instance that is at fault, and stays where it is. */
    private static final int MOST = 3;

    private final Map<String, Trial> trials = new HashMap<>();
    private final Map<String, Map<String, Long>> failed = new HashMap<>();

    private record Trial(String node, long since, long last) {}

    /** It does not run now. */
    void note(String instance, String node, boolean neverStarted, long now) {
        Trial trial = new Trial(node, since(trials.get(instance), node, now), now);
        trials.put(instance, trial);
        if (now - trial.since() >= (neverStarted ? START_PATIENCE : PATIENCE).toNanos()) {
            failed.computeIfAbsent(instance, _ -> new HashMap<>()).put(node, now);
        }
    }

    private static long since(@Nullable Trial before, String node, long now) {
        return before != null && before.node().equals(node) ? before.since() : now;
    }

    /**
     * Discards what was noted on a worker that fell silent: the instance may have started since.
     */
    void forget(String instance, String node) {
        trials.remove(instance);
        Optional.ofNullable(failed.get(instance)).ifPresent(on -> on.remove(node));
    }

    /** The workers that are not to try it now. */
    Set<String> of(String instance) {
        return Set.copyOf(failed.getOrDefault(instance, Map.of()).keySet());
    }

    /** Whether another worker is to try what does not run on this one. */
    boolean isOver(String instance, String node, boolean neverStarted) {
        Set<String> tried = of(instance);
        return tried.contains(node) && tried.size() <= (neverStarted ? MOST_STARTS : MOST);
    }

    /** Whether all that it knows of runs. */
    boolean isEmpty() {
        return trials.isEmpty();
    }

    /** Forgets what has run for a while, and all but these instances. */
    void keepOnly(Set<String> instances, long now) {
        trials.keySet().retainAll(instances);
        trials.values().removeIf(trial -> now - trial.last() >= CALM.toNanos());
        failed.keySet().retainAll(instances);
        failed.values().forEach(on -> on.values().removeIf(at -> now - at >= MEMORY.toNanos()));
        failed.values().removeIf(Map::isEmpty);
    }
}
