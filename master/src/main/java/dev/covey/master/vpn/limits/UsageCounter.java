package dev.covey.master.vpn.limits;

import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * A user's lifetime traffic, in the row {@code c/NUMBER}. Resets and top-ups do not touch it: they are an offset in the
 * user's specification.
 *
 * @param weighted bytes times the coefficient of the node that carried them
 * @param last absent in sums, and until traffic is counted
 */
@OmitsAbsentFields
@StoredAt(UsageCounter.PREFIX)
public record UsageCounter(long up, long down, long weighted, Optional<LastTraffic> last) {

    /** When traffic was last counted, in cluster time, and the id of the node that carried most of it. */
    public record LastTraffic(Instant at, String node) {}

    /** Creates a counter of bytes alone. */
    public UsageCounter(long up, long down, long weighted) {
        this(up, down, weighted, Optional.empty());
    }

    /** Returns a copy with the time and place of its newest bytes. */
    public UsageCounter countedAt(Instant now, String node) {
        return new UsageCounter(
                up, down, weighted, Optional.of(new LastTraffic(now.truncatedTo(ChronoUnit.SECONDS), node)));
    }

    /** The prefix of all counters. */
    public static final String PREFIX = "c/";

    /** Nothing counted yet. */
    public static final UsageCounter ZERO = new UsageCounter(0, 0, 0);

    /** The key of a user's row. */
    public static String row(long number) {
        return PREFIX + number;
    }

    /** The counter of a user. */
    public static UsageCounter of(StoreView view, long number) {
        return view.get(row(number)).map(UsageCounter::read).orElse(ZERO);
    }

    /** Reads a row. */
    public static UsageCounter read(StoreRow row) {
        return row.decode(UsageCounter.class);
    }

    /** What counts against a limit: the weighted bytes less an offset. */
    public long used(long offset) {
        return Math.max(0, weighted - offset);
    }

    /** The counter with more bytes. */
    public UsageCounter plus(long moreUp, long moreDown, long moreWeighted) {
        return new UsageCounter(up + moreUp, down + moreDown, weighted + moreWeighted, last);
    }

    /** The sum of two counters. */
    public UsageCounter plus(UsageCounter other) {
        return plus(other.up, other.down, other.weighted);
    }

    /** The change that writes it. */
    public RowMutation.Put put(long number) {
        return new RowMutation.Put(row(number), this);
    }

    /** The user number of a row's key, if it is one of these. */
    public static Optional<Long> number(String key) {
        return key.startsWith(PREFIX) ? Optional.of(Long.parseLong(key.substring(PREFIX.length()))) : Optional.empty();
    }
}
