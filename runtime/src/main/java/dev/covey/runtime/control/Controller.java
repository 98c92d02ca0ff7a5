package dev.covey.runtime.control;

import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Reconciles desired and observed state by returning plans for the {@link ControllerEngine} to commit. Called by one
 * thread at a time; decisions must not depend on state kept between calls.
 */
public interface Controller {
    /** Stands for all of {@link #keys}, which the engine then lists once for all the changes that are waiting. */
    String EVERY_KEY = "*";

    /** Returns a short, unique name for logs. */
    String name();

    /** Returns the prefixes of the rows that it watches. */
    Set<String> inputs();

    /** Returns the rows that only this controller writes. */
    Set<ControllerOutput> outputs();

    /** Returns all keys to reconcile at the start of a leader term and on each periodic resync. */
    Collection<String> keys(Resources resources);

    /**
     * Returns the keys to reconcile after a watched row changes; by default all. Extra keys are harmless. It is called
     * for each row, so return {@link #EVERY_KEY} instead of listing a kind that can be large.
     *
     * @param resources at or after the change, for finding dependents
     */
    default Collection<String> touched(RowChange change, Resources resources) {
        return List.of(EVERY_KEY);
    }

    /**
     * Reconciles one key. Must be deterministic, and return an empty plan if nothing needs to change. Exceptions are
     * logged and the key is retried later.
     */
    ReconcilePlan reconcile(String key, ReconcileContext context);
}
