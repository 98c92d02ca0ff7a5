package dev.covey.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A VPN user's account.
 *
 * @param number a small number, never reused, that identifies the user in VPN cores
 * @param enabled false if disabled by an administrator
 * @param dataLimitBytes 0 for unlimited
 * @param usedOffsetBytes subtracted from the counted bytes after a reset or top-up
 * @param expiresAt cluster time; absent for never
 * @param routes ids of the allowed routes; empty for all
 * @param credential sealed UUID that clients authenticate with
 * @param subscription sealed subscription token
 * @param subscriptionHash hex SHA-256 of the token, used to look up the user
 */
public record UserSpec(
        long number,
        boolean enabled,
        long dataLimitBytes,
        long usedOffsetBytes,
        Optional<Instant> expiresAt,
        List<String> routes,
        String note,
        SealedSecret credential,
        SealedSecret subscription,
        String subscriptionHash)
        implements ResourceSpec {

    public UserSpec {
        FieldChecks.range("number", number, 1, Long.MAX_VALUE);
        FieldChecks.range("dataLimitBytes", dataLimitBytes, 0, Long.MAX_VALUE);
        FieldChecks.range("usedOffsetBytes", usedOffsetBytes, 0, Long.MAX_VALUE);
        routes = List.copyOf(routes);
        FieldChecks.maxCount("routes", routes.size(), 64);
        FieldChecks.text("note", note, 0, 1000);
    }

    /** Returns a copy with the given usage offset. */
    public UserSpec withUsageOffset(long bytes) {
        return new UserSpec(
                number,
                enabled,
                dataLimitBytes,
                bytes,
                expiresAt,
                routes,
                note,
                credential,
                subscription,
                subscriptionHash);
    }

    /** Returns a copy with new secrets. */
    public UserSpec withSecrets(SealedSecret newCredential, SealedSecret newSubscription, String newHash) {
        return new UserSpec(
                number,
                enabled,
                dataLimitBytes,
                usedOffsetBytes,
                expiresAt,
                routes,
                note,
                newCredential,
                newSubscription,
                newHash);
    }
}
