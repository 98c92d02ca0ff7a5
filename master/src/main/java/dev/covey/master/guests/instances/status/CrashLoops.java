package dev.covey.master.guests.instances.status;

import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Recognizes the instances that keep crashing, also while they run. A loop is over once a run has clearly outlasted the
 * earlier ones. For one thread and one leader term.
 */
public final class CrashLoops {
    private static final int CRASHES = 3;
    private static final Duration WINDOW = Duration.ofMinutes(10);
    private static final Duration SHORTEST_PROOF = Duration.ofSeconds(10);

    private record Crash(Instant at, Duration ranFor) {}

    private static final class History {
        final long generation;
        final Deque<Crash> crashes = new ArrayDeque<>();
        Optional<Instant> runningSince = Optional.empty();

        History(long generation) {
            this.generation = generation;
        }
    }

    private final Map<String, History> histories = new HashMap<>();

    /** Drops what is too old to matter. Call it once in each pass. */
    public void expire(Instant now) {
        histories
                .values()
                .removeIf(history -> !isRecent(history.crashes.getLast().at(), now));
    }

    private static boolean isRecent(Instant crash, Instant now) {
        return Duration.between(crash, now).abs().compareTo(WINDOW) < 0;
    }

    /** Notes an instance's status, and returns the sentence about its last crash if it is in a loop. */
    public Optional<String> observe(Resource<? extends InstanceSpec, InstanceStatus> instance, Instant now) {
        Optional<InstanceExit> exit = instance.status()
                .flatMap(InstanceStatus::lastExit)
                .filter(each -> (each.isCausedByInstance() || each.reason() == InstanceExit.ExitReason.QEMU_FAILED)
                        && !each.endedCleanly()
                        && isRecent(each.at(), now));
        if (exit.isEmpty()) {
            return Optional.empty();
        }
        long generation = instance.meta().generation();
        History history = histories.compute(
                instance.id(), (_, old) -> old != null && old.generation == generation ? old : new History(generation));
        Instant at = exit.get().at();
        if (history.crashes.isEmpty() || !history.crashes.getLast().at().equals(at)) {
            history.crashes.add(new Crash(at, Duration.between(history.runningSince.orElse(at), at)));
            history.runningSince = Optional.empty();
        }
        if (history.crashes.size() > CRASHES) {
            history.crashes.removeFirst();
        }
        if (instance.status().orElseThrow().state() == InstanceStatus.State.RUNNING) {
            history.runningSince = history.runningSince.or(() -> Optional.of(now));
        }
        Duration proof = history.crashes.stream()
                .map(crash -> crash.ranFor().multipliedBy(2))
                .reduce(SHORTEST_PROOF, BinaryOperator.maxBy(Comparator.naturalOrder()));
        boolean loops = history.crashes.size() == CRASHES
                && isRecent(history.crashes.getFirst().at(), now)
                && history.runningSince
                        .filter(since -> now.isAfter(since.plus(proof)))
                        .isEmpty();
        return exit.filter(_ -> loops).map(each -> each.message() + " It keeps crashing.");
    }
}
