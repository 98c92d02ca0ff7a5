package dev.covey.runtime.control;

import dev.covey.runtime.resource.Draft;
import dev.covey.runtime.store.Change;
import dev.covey.runtime.store.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The store changes and effects that a controller requests after reconciling one key.
 *
 * @param conditions preconditions in addition to the reads, which are guarded automatically
 * @param changes committed in one transaction
 * @param effects started after the commit, unless already running
 * @param lookAgain the delay after which to requeue the key
 * @param why a one-line reason for the log
 */
public record Plan(
        List<Condition> conditions,
        List<Change> changes,
        List<Effect> effects,
        Optional<Duration> lookAgain,
        String why) {
    /** Nothing to do. */
    public static final Plan NOTHING =
            new Plan(List.of(), List.of(), List.of(), Optional.empty(), "");

    /** Copies the lists. */
    public Plan {
        conditions = List.copyOf(conditions);
        changes = List.copyOf(changes);
        effects = List.copyOf(effects);
    }

    /** Creates a plan from a builder's changes, which may be empty. */
    public static Plan of(Draft draft, String why) {
        return new Plan(draft.conditions(), draft.changes(), List.of(), Optional.empty(), why);
    }

    /** Creates an empty plan that requeues the key after a delay. */
    public static Plan later(Duration time) {
        return NOTHING.lookingAgain(time);
    }

    /** Returns a copy that requeues the key after a delay; the shorter of two delays wins. */
    public Plan lookingAgain(Duration time) {
        Duration sooner = lookAgain.filter(t -> t.compareTo(time) < 0).orElse(time);
        return new Plan(conditions, changes, effects, Optional.of(sooner), why);
    }

    /** Returns a copy with one more effect. */
    public Plan with(Effect effect) {
        List<Effect> all = new ArrayList<>(effects);
        all.add(effect);
        return new Plan(conditions, changes, all, lookAgain, why);
    }
}
