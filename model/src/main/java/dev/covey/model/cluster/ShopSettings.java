package dev.covey.model.cluster;

import dev.covey.model.FieldChecks;
import dev.covey.model.OpenEnum;
import java.util.List;

/**
 * How the cluster works with a seller's shop.
 *
 * @param reminders how long before a user expires the webhooks are told, each such as {@code 3d} or {@code 12h}
 */
public record ShopSettings(ShopApi api, List<String> reminders) {
    private static final int MAX_REMINDERS = 5;

    /** The settings of a new cluster. */
    public static final ShopSettings DEFAULT = new ShopSettings(ShopApi.NONE, List.of("3d"));

    /** Another panel's API and webhooks, for which shops are written. */
    @OpenEnum(fallback = "NONE")
    public enum ShopApi {
        NONE,
        MARZBAN,
        REMNAWAVE
    }

    public ShopSettings {
        reminders = reminders.stream().distinct().toList();
        FieldChecks.maxCount("expiryReminders", reminders.size(), MAX_REMINDERS);
        reminders.forEach(time -> FieldChecks.that(
                time.matches("[1-9][0-9]{0,2}[dh]"), "expiryReminders", "days or hours, such as 3d or 12h", time));
    }

    /** Returns the reminders' hours before the expiry. */
    public List<Long> reminderHours() {
        return reminders.stream()
                .map(time -> Long.parseLong(time, 0, time.length() - 1, 10) * (time.endsWith("d") ? 24 : 1))
                .toList();
    }
}
