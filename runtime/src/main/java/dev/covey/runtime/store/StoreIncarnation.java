package dev.covey.runtime.store;

import dev.covey.kv.KeySpace;
import java.util.List;

/**
 * Counts restores and forced recoveries, from 1. Each incarnation has its own range of 2^40
 * revisions, so no client can mistake a revision from before a restore for a current one.
 */
public final class StoreIncarnation {

    private static final int SHIFT = 40;

    private StoreIncarnation() {}

    /** Returns the incarnation of a database. */
    public static long of(KeySpace keys) {
        return (keys.revision() >> SHIFT) + 1;
    }

    /** Returns the same rows in the next incarnation, without claim, request ids and history. */
    public static KeySpace next(KeySpace old) {
        long first = of(old) << SHIFT;
        return KeySpace.of(first, old.list(KeySpaceView.range("")))
                .apply(List.of(RequestLog.forgetUpTo(first)));
    }
}
