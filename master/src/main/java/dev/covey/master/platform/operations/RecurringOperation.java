package dev.covey.master.platform.operations;

import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells an {@link OperationScheduler} when an operation is next due. Like a controller, it only reads the store and
 * keeps no state.
 */
public interface RecurringOperation {

    /**
     * The next run of an operation.
     *
     * @param at cluster time, possibly in the past
     * @param cause differs between runs, because it determines the operation's id
     */
    record Run(Instant at, DueOperation operation, String cause) {}

    /** Returns a short, unique name for logs. */
    String name();

    /** Returns the prefixes of the rows that the schedule depends on, apart from operations. */
    Set<String> inputs();

    /** Returns the things that have a schedule each; by default there is one. */
    default Collection<String> keys(StoreView view) {
        return List.of("self");
    }

    /** Returns the next run for a key; empty if none is planned or one is in progress. */
    Optional<Run> next(String key, ReconcileContext context);
}
