package dev.covey.master.vpn.subscription.profile;

import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus.State;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;

/**
 * A user's usage and expiry, computed from the counters because the stored status lags.
 *
 * @param upload bytes that count against the limit, from the user
 * @param download bytes that count against the limit, to the user
 * @param limit in bytes; 0 for none
 * @param expiresAt cluster time; absent for never
 * @param timeZone in which dates are shown; absent in copies from earlier versions, for UTC
 */
public record AccountSummary(
        State state, long upload, long download, long limit, Optional<Instant> expiresAt, Optional<ZoneId> timeZone) {

    /** The account at a moment of cluster time. */
    public static AccountSummary of(UserSpec spec, UsageCounter counter, Instant now, ZoneId zone) {
        long used = counter.used(spec.usedOffsetBytes());
        long upload = share(
                used,
                spec.imported()
                        .map(from -> counter.plus(from.upBytes(), from.downBytes(), 0))
                        .orElse(counter));
        return new AccountSummary(
                State.of(spec.inThisPeriod(), used, now),
                upload,
                used - upload,
                spec.inThisPeriod().dataLimitBytes(),
                spec.settings().expiresAt(),
                Optional.of(zone));
    }

    /** Returns the upload part of the weighted usage, using the raw upload ratio. */
    private static long share(long used, UsageCounter counter) {
        double both = (double) counter.up() + counter.down();
        return both <= 0 ? 0 : Math.clamp(Math.round(used * (counter.up() / both)), 0, used);
    }

    /** Formats a date as the console does, such as {@code 2030-01-31 23:59 (Europe/Berlin)}. */
    public String format(Instant date) {
        ZoneId zone = timeZone.orElse(ZoneId.of("UTC"));
        return String.format(Locale.ROOT, "%1$tF %1$tR (%2$s)", date.atZone(zone), zone);
    }

    /** Bytes that count against the limit. */
    public long used() {
        return upload + download;
    }
}
