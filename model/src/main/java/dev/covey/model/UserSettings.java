package dev.covey.model;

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
 * @param note Up to 1,000 characters, for administrators.
 */
public record UserSettings(
        @Setting(byDefault = "true") boolean enabled,

        @Setting(byDefault = "0", option = "--limit", format = ValueFormat.TRAFFIC, min = 0)
        long dataLimitBytes,

        @Setting(option = "--expires", format = ValueFormat.DATE)
        Optional<Instant> expiresAt,

        @Setting(byDefault = "[]", option = "--route", refersTo = Kind.ROUTE)
        List<String> routes,

        @Setting(byDefault = "\"\"") String note) {

    public UserSettings {
        FieldChecks.range("dataLimitBytes", dataLimitBytes, 0, Long.MAX_VALUE);
        routes = List.copyOf(routes);
        FieldChecks.maxCount("routes", routes.size(), 64);
        FieldChecks.text("note", note, 0, 1000);
    }
}
