package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.master.vpn.users.UserKind.UserView;
import dev.covey.model.vpn.UserStatus;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sums over the users whom a shop sees. */
record ShopTotals(Map<UserStatus.State, Long> byState, long online, UsageCounter traffic) {
    static ShopTotals of(ShopCalls calls, ApiCall call) {
        List<UserView> users = calls.all(call).toList();
        StoreView view = calls.executor().reader().local().view();
        return new ShopTotals(
                users.stream()
                        .collect(Collectors.groupingBy(user -> user.status().state(), Collectors.counting())),
                users.stream().filter(user -> user.online() > 0).count(),
                users.stream()
                        .map(user -> UsageCounter.of(view, user.number()))
                        .reduce(UsageCounter.ZERO, UsageCounter::plus));
    }

    long count(UserStatus.State... states) {
        return Stream.of(states)
                .mapToLong(state -> byState.getOrDefault(state, 0L))
                .sum();
    }

    long users() {
        return count(UserStatus.State.values());
    }
}
