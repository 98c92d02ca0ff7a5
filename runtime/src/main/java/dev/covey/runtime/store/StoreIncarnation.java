package dev.covey.runtime.store;

import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Identifies the life of a database between restores and forced recoveries. A new cluster has incarnation 1. The number
 * of a later incarnation consists of its starting time and a random part. Two incarnations that start from the same
 * data therefore have different numbers, and the later one has the higher number. An incarnation's revisions also start
 * from its number, so no client can mistake another incarnation's revision for a current one (decision 43).
 */
public final class StoreIncarnation {

    private static final Bytes ROW = Bytes.of("t/incarnation");

    /** Without the row, each incarnation has a range of 2^40 revisions. */
    private static final int RANGE_BITS = 40;

    /** More revisions than a cluster writes after its last backup. */
    private static final long MIN_LEAP = 1L << 32;

    /** With these limits, a revision fits the 53 bits of a JSON number. */
    private static final int RANDOM_BITS = 22;

    private static final long MAX_SECONDS = (1L << 31) - (1L << 24);
    private static final Instant ORIGIN = Instant.parse("2020-01-01T00:00:00Z");

    private StoreIncarnation() {}

    /** Returns the incarnation of a database. */
    public static long of(KeySpace keys) {
        KeyValue row = keys.get(ROW);
        return row == null
                ? (keys.revision() >> RANGE_BITS) + 1
                : Long.parseLong(row.value().utf8());
    }

    /** Picks the incarnation that follows a database's. It is higher even if the clock is wrong. */
    public static long choose(KeySpace old, Instant now, IdGenerator ids) {
        long seconds = Math.clamp(Duration.between(ORIGIN, now).toSeconds(), 0, MAX_SECONDS);
        return Math.max(old.revision() + MIN_LEAP, seconds << RANDOM_BITS) + ids.below(1L << RANDOM_BITS);
    }

    /**
     * Returns the same rows in a higher incarnation, without claim and history, and with only digests of request ids.
     */
    public static KeySpace next(KeySpace old, long incarnation) {
        long first = Math.max(incarnation, old.revision() + MIN_LEAP);
        List<KvTransaction.Write> writes = new ArrayList<>(RequestLog.inherit(old, first));
        writes.add(new KvTransaction.Write(ROW, Bytes.of(Long.toString(incarnation))));
        return KeySpace.of(first, old.list(KeySpaceView.range(""))).apply(writes);
    }
}
