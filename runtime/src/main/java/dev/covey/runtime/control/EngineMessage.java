package dev.covey.runtime.control;

import dev.covey.runtime.store.CommitOutcome;
import dev.covey.runtime.store.WatchBatch;

/** A message to the controller engine from another thread. */
sealed interface EngineMessage {
    /** The store changed. */
    record Watched(WatchBatch batch) implements EngineMessage {}

    /** A commit has completed. */
    record Committed(PendingPlan attempt, CommitOutcome outcome) implements EngineMessage {}

    /** An effect reported progress or a result. */
    record EffectReported(WorkItem work, EffectUpdate update) implements EngineMessage {}

    /** A caller requested that a key be reconciled. */
    record Requeued(String controller, String key) implements EngineMessage {}
}
