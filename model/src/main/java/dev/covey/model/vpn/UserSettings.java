package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.model.cluster.access.ResetSchedule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an administrator decides about a VPN user.
 *
 * @param enabled Whether the user may connect. Disabling closes their connections and keeps the account.
 * @param dataLimitBytes The data limit; 0 for none.
 * @param expiresAt When the account expires, by cluster time.
 * @param routes The routes that the user may use; none for all.
 * @param note Up to 4,000 characters, for administrators.
 * @param plan The plan that supplies the settings that are not given; empty for none.
 * @param owner The reseller who manages the user; empty for none.
 * @param reset When the usage returns to zero: never, daily, weekly, weekly:sunday, monthly, monthly:15, anniversary
 *     (on the user's own day of the month), or every so many days, such as 30d.
 * @param resetAnchor From when 'anniversary' and periods of days count. Defaults to the user's creation, or to the end
 *     of the hold.
 * @param holdSeconds Keeps a user without an expiry date on hold: they expire this long after their first use.
 * @param holdUntil When the hold ends even without use.
 * @param deviceLimit How many devices may fetch the subscription; 0 for any number.
 * @param addressLimit From how many addresses a user may connect at once; 0 for any number.
 * @param speedLimitMbps The whole megabits per second that a user gets in each direction on each worker; 0 for no
 *     limit.
 * @param telegramId The number of the user's Telegram account, by which shops find them; 0 for none.
 */
@Copyable
public record UserSettings(
        @Setting(byDefault = "true") boolean enabled,

        @Setting(byDefault = "0", option = "--limit", format = ValueFormat.TRAFFIC, min = 0)
        long dataLimitBytes,

        @Setting(option = "--expires", format = ValueFormat.DATE)
        Optional<Instant> expiresAt,

        @Setting(byDefault = "[]", option = "--route", refersTo = RouteSpec.class)
        List<String> routes,

        @Setting(byDefault = "\"\"") String note,

        @Setting(option = "--on-plan", refersTo = PlanSpec.class)
        Optional<String> plan,

        @Setting(refersTo = AdminSpec.class) Optional<String> owner,
        @Setting(label = "PERIOD") Optional<String> reset,
        @Setting(format = ValueFormat.DATE) Optional<Instant> resetAnchor,

        @Setting(option = "--on-hold", format = ValueFormat.SECONDS, min = 0, max = UserSettings.MAX_SECONDS)
        Optional<Long> holdSeconds,

        @Setting(format = ValueFormat.DATE) Optional<Instant> holdUntil,

        @Setting(min = 0, max = UserSettings.MAX_DEVICES, label = "N")
        Optional<Integer> deviceLimit,

        @Setting(min = 0, max = UserSettings.MAX_DEVICES, label = "N")
        Optional<Integer> addressLimit,

        @Setting(min = 0, max = UserSettings.MAX_MBPS, option = "--speed-limit", label = "MBPS")
        Optional<Integer> speedLimitMbps,

        @SinceLevel(3) @Setting(min = 0, max = UserSettings.MAX_TELEGRAM_ID, label = "ID")
        Optional<Long> telegramId)
        implements UserSettingsBuilder.With {

    /** The longest duration of an account: 100 years. */
    public static final long MAX_SECONDS = 36_525L * 86_400;

    public static final int MAX_DEVICES = 1000;

    /** The highest speed limit, in megabits per second. */
    public static final int MAX_MBPS = 10_000;

    /** Telegram's ids have at most 52 bits. */
    public static final long MAX_TELEGRAM_ID = 1L << 52;

    public UserSettings {
        FieldChecks.range("dataLimitBytes", dataLimitBytes, 0, Long.MAX_VALUE);
        routes = List.copyOf(routes);
        FieldChecks.maxCount("routes", routes.size(), 64);
        FieldChecks.text("note", note.replace('\n', ' ').replace('\r', ' ').replace('\t', ' '), 0, 4000);
        plan = plan.filter(id -> !id.isEmpty());
        owner = owner.filter(id -> !id.isEmpty());
        holdSeconds = FieldChecks.positiveOrNone("holdSeconds", holdSeconds, MAX_SECONDS);
        reset = ResetSchedule.checked("reset", reset);
        deviceLimit = FieldChecks.positiveOrNone("deviceLimit", deviceLimit, MAX_DEVICES);
        speedLimitMbps = FieldChecks.positiveOrNone("speedLimitMbps", speedLimitMbps, UserSettings.MAX_MBPS);
        telegramId = FieldChecks.positiveOrNone("telegramId", telegramId, MAX_TELEGRAM_ID);
        addressLimit = FieldChecks.positiveOrNone("addressLimit", addressLimit, MAX_DEVICES);
    }

    /** Creates the settings of a user without a plan, owner, reset, hold or device limit. */
    public UserSettings(
            boolean enabled, long dataLimitBytes, Optional<Instant> expiresAt, List<String> routes, String note) {
        this(
                enabled,
                dataLimitBytes,
                expiresAt,
                routes,
                note,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns whether the account's time only starts with its first use. */
    public boolean startsOnFirstUse() {
        return holdSeconds.isPresent() && expiresAt.isEmpty();
    }

    /** Returns a copy with another expiry date, or none. */
    public UserSettings withExpiry(Optional<Instant> date) {
        return withExpiresAt(date);
    }

    /** Returns a copy with another data limit; 0 for none. */
    public UserSettings withDataLimit(long bytes) {
        return withDataLimitBytes(bytes);
    }

    /** Returns a copy that lasts this long after its first use; 0 for no hold. */
    public UserSettings withHold(long seconds) {
        return withHoldSeconds(Optional.of(seconds));
    }

    /** Returns a copy whose hold has ended at the given time. */
    public UserSettings startedAt(Instant start) {
        return with().expiresAt(holdSeconds.map(start::plusSeconds))
                .resetAnchor(resetAnchor.or(() -> reset.map(_ -> start)))
                .holdUntil(Optional.empty())
                .build();
    }

    /** Returns a copy that belongs to the administrator with this id. */
    public UserSettings withOwner(String admin) {
        return withOwner(Optional.of(admin));
    }
}
