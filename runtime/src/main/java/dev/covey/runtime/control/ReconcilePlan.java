package dev.covey.runtime.control;

import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.RowMutation;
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
 * @param requeueAfter the delay after which to requeue the key
 * @param why a one-line reason for the log
 */
public record ReconcilePlan(
        List<CommitCondition> conditions,
        List<RowMutation> changes,
        List<Effect> effects,
        Optional<Duration> requeueAfter,
        String why) {
    /** Nothing to do. */
    public static final ReconcilePlan NOTHING =
            new ReconcilePlan(List.of(), List.of(), List.of(), Optional.empty(), "");

    /** Copies the lists. */
    public ReconcilePlan {
        conditions = List.copyOf(conditions);
        changes = List.copyOf(changes);
        effects = List.copyOf(effects);
    }

    /** Creates a plan from a builder's changes, which may be empty. */
    public static ReconcilePlan of(TransactionBuilder builder, String why) {
        return new ReconcilePlan(builder.conditions(), builder.changes(), List.of(), Optional.empty(), why);
    }

    /** Creates an empty plan that requeues the key after a delay. */
    public static ReconcilePlan later(Duration time) {
        return NOTHING.withRequeueAfter(time);
    }

    /** Returns a copy that requeues the key after a delay; the shorter of two delays wins. */
    public ReconcilePlan withRequeueAfter(Duration time) {
        Duration sooner = requeueAfter.filter(t -> t.compareTo(time) < 0).orElse(time);
        return new ReconcilePlan(conditions, changes, effects, Optional.of(sooner), why);
    }

    /** Returns a copy with one more effect. */
    public ReconcilePlan with(Effect effect) {
        List<Effect> all = new ArrayList<>(effects);
        all.add(effect);
        return new ReconcilePlan(conditions, changes, all, requeueAfter, why);
    }
}
