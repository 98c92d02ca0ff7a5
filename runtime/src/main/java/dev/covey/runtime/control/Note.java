package dev.covey.runtime.control;

import dev.covey.runtime.store.Batch;
import dev.covey.runtime.store.Outcome;

/** A message to the controller engine from another thread. */
sealed interface Note {
    /** The store changed. */
    record Watched(Batch batch) implements Note {}

    /** A commit has completed. */
    record Committed(Attempt attempt, Outcome outcome) implements Note {}

    /** An effect reported progress or a result. */
    record Heard(Work work, News news) implements Note {}

    /** A caller requested that a key be reconciled. */
    record Nudged(String controller, String key) implements Note {}
}
