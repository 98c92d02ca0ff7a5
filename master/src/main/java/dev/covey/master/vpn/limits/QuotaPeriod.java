package dev.covey.master.vpn.limits;

import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.Optional;

/**
 * The current period of a reseller's data quota, in the row {@code x/owner-quota/ADMIN}. Traffic alone changes it only
 * when the level changes.
 *
 * @param offsetBytes the {@link OwnerTraffic} at its start
 * @param startedAt cluster time
 */
record QuotaPeriod(long offsetBytes, Instant startedAt, Level level) {

    static final String PREFIX = "x/owner-quota/";

    /** How much of the quota is used. */
    enum Level {
        LOW,
        /** Four fifths or more. */
        HIGH,
        EXHAUSTED;

        static Level of(long usedBytes, long quotaBytes) {
            if (usedBytes >= quotaBytes) {
                return EXHAUSTED;
            }
            return usedBytes >= quotaBytes - quotaBytes / 5 ? HIGH : LOW;
        }
    }

    /** Returns the period of the administrator with this id; empty without a data quota. */
    static Optional<QuotaPeriod> of(StoreView view, String admin) {
        return view.get(PREFIX + admin).map(row -> Json.read(row.value(), QuotaPeriod.class));
    }

    /** Returns whether a user's owner has used up their data quota. */
    static boolean isExhausted(StoreView view, UserSettings user) {
        return user.owner()
                .flatMap(admin -> of(view, admin))
                .filter(period -> period.level() == Level.EXHAUSTED)
                .isPresent();
    }
}
