package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import dev.covey.model.SinceLevel;
import dev.covey.model.cluster.access.ResellerVisible;
import java.util.Map;
import java.util.Optional;

/**
 * A VPN user's account.
 *
 * @param number a small number, never reused, that identifies the user in VPN cores
 * @param usedOffsetBytes subtracted from the counted bytes after a reset or top-up; negative for imported traffic
 * @param credential sealed secret from which the UUID for each inbound is derived
 * @param subscription sealed subscription token
 * @param subscriptionHash hex SHA-256 of the token, used to look up the user
 * @param planTerms the user's plan as it was last copied into the settings
 * @param imported what the user keeps from another panel
 * @param allowance what the user has apart from the plan. Without it, the overrides are the settings that differ from
 *     {@code planTerms}
 */
@OmitsAbsentFields
@Copyable
public record UserSpec(
        long number,
        UserSettings settings,
        long usedOffsetBytes,
        SealedSecret credential,
        SealedSecret subscription,
        String subscriptionHash,
        Optional<PlanSpec> planTerms,
        Optional<ImportedAccount> imported,
        @SinceLevel(3) Optional<UserAllowance> allowance)
        implements ResourceSpec, ResellerVisible, UserSpecBuilder.With {

    public UserSpec {
        FieldChecks.range("number", number, 1, Long.MAX_VALUE);
        FieldChecks.range("usedOffsetBytes", usedOffsetBytes, Long.MIN_VALUE / 2, Long.MAX_VALUE);
    }

    /** Creates an account without a plan. */
    public UserSpec(
            long number,
            UserSettings settings,
            long usedOffsetBytes,
            SealedSecret credential,
            SealedSecret subscription,
            String subscriptionHash) {
        this(
                number,
                settings,
                usedOffsetBytes,
                credential,
                subscription,
                subscriptionHash,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the data that the user has on top of the limit in this period. */
    public long topUpBytes() {
        return allowance.map(UserAllowance::topUpBytes).orElse(0L);
    }

    /** Returns the settings with the data limit of this period. */
    public UserSettings inThisPeriod() {
        return topUpBytes() == 0
                ? settings
                : settings.withDataLimit(UserAllowance.raised(settings.dataLimitBytes(), topUpBytes()));
    }

    /** Returns a copy whose next period begins at this count of weighted bytes. */
    public UserSpec inNextPeriod(long countedBytes) {
        return withUsedOffsetBytes(countedBytes)
                .withAllowance(
                        allowance.map(old -> old.withTopUpBytes(0)).filter(next -> !next.equals(UserAllowance.NONE)));
    }

    /** Returns a copy with the given usage offset. */
    public UserSpec withUsageOffset(long bytes) {
        return withUsedOffsetBytes(bytes);
    }

    /**
     * Returns a copy with new secrets. This retires the imported secrets. A new subscription token also retires the
     * imported subscription URLs.
     */
    public UserSpec withSecrets(SealedSecret newCredential, SealedSecret newSubscription, String newHash) {
        Optional<ImportedAccount> kept = imported.map(ImportedAccount::withoutSecrets)
                .map(account -> newHash.equals(subscriptionHash) ? account : account.withoutLink());
        return new UserSpec(
                number, settings, usedOffsetBytes, newCredential, newSubscription, newHash, planTerms, kept, allowance);
    }

    @Override
    public Map<String, Object> uniqueFields() {
        return Map.of("number", number, "subscriptionHash", subscriptionHash);
    }

    @Override
    public boolean isVisibleTo(String reseller) {
        return settings.owner().equals(Optional.of(reseller));
    }
}
