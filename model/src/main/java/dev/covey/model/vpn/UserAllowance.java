package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import java.util.List;

/**
 * What a VPN user has apart from their plan.
 *
 * @param overrides the names of the plan's settings for which the user has a value of their own
 * @param addedBytes the part of the data limit that was bought for every period. It stays when the plan changes
 * @param topUpBytes data on top of the limit, until the usage is next reset
 */
@Copyable
public record UserAllowance(List<String> overrides, long addedBytes, long topUpBytes)
        implements UserAllowanceBuilder.With {

    /** Only what the plan gives. */
    public static final UserAllowance NONE = new UserAllowance(List.of(), 0, 0);

    /** The most that can be bought in either way: 1,000 PB. */
    private static final long MAX_BYTES = 1_000_000_000_000_000_000L;

    public UserAllowance {
        overrides = overrides.stream().distinct().sorted().toList();
        FieldChecks.range("addedBytes", addedBytes, 0, MAX_BYTES);
        FieldChecks.range("topUpBytes", topUpBytes, 0, MAX_BYTES);
    }

    /** Returns a data limit with more bytes. No limit, which is 0, stays none. */
    public static long raised(long limitBytes, long moreBytes) {
        return limitBytes == 0 ? 0 : Math.min(limitBytes, Long.MAX_VALUE - moreBytes) + moreBytes;
    }
}
