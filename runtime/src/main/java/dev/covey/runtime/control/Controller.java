package dev.covey.runtime.control;

import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.util.Collection;
import java.util.Set;

/**
 * Reconciles desired and observed state by returning plans for the {@link ControllerEngine} to commit. Called by one
 * thread at a time; decisions must not depend on state kept between calls.
 */
public interface Controller {
    /** Returns a short, unique name for logs. */
    String name();

    /** Returns the prefixes of the rows that it watches. */
    Set<String> inputs();

    /** Returns the rows that only this controller writes. */
    Set<ControllerOutput> outputs();

    /** Returns all keys to reconcile at the start of a leader term and on each periodic resync. */
    Collection<String> keys(StoreView view);

    /**
     * Returns the keys to reconcile after a watched row changes. Extra keys are harmless.
     *
     * @param view at or after the change, for finding dependents
     */
    Collection<String> touched(RowChange change, StoreView view);

    /**
     * Reconciles one key. Must be deterministic, and return an empty plan if nothing needs to change. Exceptions are
     * logged and the key is retried later.
     */
    ReconcilePlan reconcile(String key, ReconcileContext context);
}
