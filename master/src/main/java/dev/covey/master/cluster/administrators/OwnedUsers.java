package dev.covey.master.cluster.administrators;

import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;

/**
 * The totals of the VPN users that an administrator owns. The totals are read from an index, so that checking a quota
 * does not decode all users. The index row {@code x/owned/ADMIN/NUMBER} holds one user's data limit.
 *
 * @param users How many users they own.
 * @param dataBytes The sum of those users' data limits.
 * @param trafficBytes The traffic of their present and former users in the current period of their quota.
 */
public record OwnedUsers(int users, long dataBytes, long trafficBytes) {

    public static final String PREFIX = "x/owned/";

    /** Adds up the users of the administrator with this id. The sum stops at the largest long. */
    public static OwnedUsers of(StoreView view, String admin) {
        List<StoreRow> rows = view.list(prefix(admin));
        return new OwnedUsers(
                rows.size(),
                rows.stream()
                        .mapToLong(StoreRow::decodeNumber)
                        .reduce(0, (sum, limit) -> sum + Math.min(limit, Long.MAX_VALUE - sum)),
                OwnerTraffic.of(view, admin)
                        - QuotaPeriod.of(view, admin)
                                .map(QuotaPeriod::offsetBytes)
                                .orElse(0L));
    }

    public static String prefix(String admin) {
        return PREFIX + admin + "/";
    }
}
