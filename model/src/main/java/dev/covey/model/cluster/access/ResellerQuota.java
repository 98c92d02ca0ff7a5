package dev.covey.model.cluster.access;

import dev.covey.model.FieldChecks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * What a reseller may hand out.
 *
 * @param maxUsers How many users they may have; 0 for any number.
 * @param maxDataBytes The most traffic of all their users in a period, and the largest sum of their data limits; 0 for
 *     any.
 * @param quotaReset When a period of that traffic ends, such as monthly, monthly:15, 30d or never.
 * @param plans The only plans that they may sell, on those plans' terms; none for any settings.
 */
public record ResellerQuota(int maxUsers, long maxDataBytes, String quotaReset, List<String> plans) {

    private static final String MONTHLY = "monthly";

    /** Limits nothing. */
    public static final ResellerQuota NONE = new ResellerQuota(0, 0, MONTHLY, List.of());

    public ResellerQuota {
        FieldChecks.range("maxUsers", maxUsers, 0, Integer.MAX_VALUE);
        FieldChecks.range("maxDataBytes", maxDataBytes, 0, Long.MAX_VALUE);
        // Rows from before real traffic was counted have neither of these fields.
        quotaReset = ResetSchedule.checked("quotaReset", Optional.of(Objects.requireNonNullElse(quotaReset, MONTHLY)))
                .orElse("never");
        plans = Objects.requireNonNullElse(plans, List.<String>of()).stream()
                .distinct()
                .toList();
        FieldChecks.maxCount("plans", plans.size(), 64);
    }

    /** Returns when the traffic is counted anew; empty for never. */
    public Optional<ResetSchedule> schedule() {
        return ResetSchedule.checked("quotaReset", Optional.of(quotaReset)).map(ResetSchedule::parse);
    }
}
