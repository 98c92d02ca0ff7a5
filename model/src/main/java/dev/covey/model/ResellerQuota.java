package dev.covey.model;

/**
 * What a reseller may hand out.
 *
 * @param maxUsers How many users they may have; 0 for any number.
 * @param maxDataBytes The largest sum of their users' data limits; 0 for any.
 */
public record ResellerQuota(int maxUsers, long maxDataBytes) {

    /** Limits nothing. */
    public static final ResellerQuota NONE = new ResellerQuota(0, 0);

    public ResellerQuota {
        FieldChecks.range("maxUsers", maxUsers, 0, Integer.MAX_VALUE);
        FieldChecks.range("maxDataBytes", maxDataBytes, 0, Long.MAX_VALUE);
    }
}
