package dev.covey.master.cluster.administrators;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/**
 * The current period of a reseller's data quota, in the row {@code x/owner-quota/ADMIN}. New traffic changes the row
 * only if the usage reaches another level.
 *
 * @param offsetBytes the {@link OwnerTraffic} at the start of the period
 * @param startedAt cluster time
 */
@StoredAt(QuotaPeriod.PREFIX)
public record QuotaPeriod(long offsetBytes, Instant startedAt, Level level) {

    public static final String PREFIX = "x/owner-quota/";

    /** How much of the quota is used. */
    public enum Level {
        LOW,
        /** Four fifths or more. */
        HIGH,
        EXHAUSTED;

        public static Level of(long usedBytes, long quotaBytes) {
            if (usedBytes >= quotaBytes) {
                return EXHAUSTED;
            }
            return usedBytes >= quotaBytes - quotaBytes / 5 ? HIGH : LOW;
        }
    }

    /** Returns the period of the administrator with this id; empty without a data quota. */
    public static Optional<QuotaPeriod> of(StoreView view, String admin) {
        return view.get(PREFIX + admin).map(row -> row.decode(QuotaPeriod.class));
    }
}
