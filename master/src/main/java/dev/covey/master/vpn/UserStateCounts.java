package dev.covey.master.vpn;

import dev.covey.model.Key;
import dev.covey.model.vpn.UserStatus;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.CommitCondition;
import dev.covey.runtime.store.StoreView;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts users by state. There may be 100,000 users, so it counts again only after a user's status has changed.
 * Thread-safe.
 */
final class UserStateCounts {
    private static final String STATUSES = Key.statusPrefix(VpnKinds.USER);

    private long countedAt;
    private Map<UserStatus.State, Long> counts = Map.of();

    /** Leaves out states without users, and users without a status. */
    synchronized Map<UserStatus.State, Long> at(Resources resources) {
        StoreView view = resources.view();
        if (!view.holds(new CommitCondition.PrefixUnchanged(STATUSES, countedAt)) || countedAt == 0) {
            counts = view.list(STATUSES).stream()
                    .flatMap(row -> resources.faults().isolate(() -> row.decode(UserStatus.class)).stream())
                    .collect(Collectors.groupingBy(UserStatus::state, Collectors.counting()));
            countedAt = view.revision();
        }
        return counts;
    }
}
