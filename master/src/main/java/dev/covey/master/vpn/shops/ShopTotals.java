package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.vpn.limits.UsageCounter;
import dev.covey.model.vpn.UserStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sums over the users whom a shop sees. */
record ShopTotals(Map<UserStatus.State, Long> byState, long online, UsageCounter traffic) {
    static ShopTotals of(ShopCalls calls, ApiCall call) {
        List<ShopUser> users = calls.all(call).toList();
        Set<Long> online = calls.executor().live().metrics().online();
        return new ShopTotals(
                users.stream().collect(Collectors.groupingBy(ShopUser::state, Collectors.counting())),
                users.stream()
                        .filter(user -> online.contains(user.spec().number()))
                        .count(),
                users.stream().map(ShopUser::counter).reduce(UsageCounter.ZERO, UsageCounter::plus));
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
