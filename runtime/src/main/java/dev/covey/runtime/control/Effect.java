package dev.covey.runtime.control;

/**
 * Describes a side effect that a controller requests outside the store, such as a remote command, membership change or
 * cloud call. An {@link EffectExecutor} executes it.
 */
public interface Effect {
    /** Returns an id that includes the attempt. The same id is not started again until its result has been handled. */
    String id();

    /**
     * Returns the key of the row that records the effect. It must have been written in this leader term, so that later
     * leaders know what may have run and can tell attempts apart.
     */
    String row();
}
