package dev.covey.master.vpn.subscription.profile;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.UserSpec;
import dev.covey.model.UserStatus.State;
import java.time.Instant;
import java.util.Optional;

/**
 * A user's usage and expiry, computed from the counters because the stored status lags.
 *
 * @param upload bytes that count against the limit, from the user
 * @param download bytes that count against the limit, to the user
 * @param limit in bytes; 0 for none
 * @param expiresAt cluster time; absent for never
 */
public record AccountSummary(State state, long upload, long download, long limit, Optional<Instant> expiresAt) {

    /** The account at a moment of cluster time. */
    public static AccountSummary of(UserSpec spec, UsageCounter counter, Instant now) {
        long used = counter.used(spec.usedOffsetBytes());
        long upload = share(
                used,
                spec.imported()
                        .map(from -> counter.plus(from.upBytes(), from.downBytes(), 0))
                        .orElse(counter));
        return new AccountSummary(
                State.of(spec.settings(), used, now),
                upload,
                used - upload,
                spec.settings().dataLimitBytes(),
                spec.settings().expiresAt());
    }

    /** Returns the upload part of the weighted usage, using the raw upload ratio. */
    private static long share(long used, UsageCounter counter) {
        double both = (double) counter.up() + counter.down();
        return both <= 0 ? 0 : Math.clamp(Math.round(used * (counter.up() / both)), 0, used);
    }

    /** Bytes that count against the limit. */
    public long used() {
        return upload + download;
    }
}
