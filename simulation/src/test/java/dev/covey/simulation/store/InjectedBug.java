package dev.covey.simulation.store;

import dev.covey.runtime.store.StoreTransaction;
import java.util.List;
import java.util.Map;

/** A mistake that is planted, most in every master's writes, to see that the checks find it. */
public enum InjectedBug {
    /** All is as it should be. */
    NONE,

    /** Writes do not say in which epoch they were decided. */
    NO_EPOCHS,

    /** Writes are applied as often as they arrive. */
    NO_REQUEST_IDS,

    /** Writes do not say what they rest on. */
    NO_CONDITIONS,

    /** Singletons end four seconds late, as if masters placed them again four seconds early. */
    TOO_EARLY,
    /** Each start of a container deletes its own disk. */
    NO_OWN_DISKS;

    /** The transaction as it is sent. */
    StoreTransaction on(StoreTransaction sound) {
        return new StoreTransaction(
                this == NO_CONDITIONS ? List.of() : sound.conditions(),
                sound.changes(),
                this == NO_EPOCHS ? null : sound.epoch(),
                this == NO_REQUEST_IDS ? Map.of() : sound.requests(),
                sound.actor(),
                sound.reason());
    }
}
