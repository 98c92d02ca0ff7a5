package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.devices.UserDevices;
import dev.covey.master.vpn.history.TrafficHistory;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.UserStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Adds devices and traffic to a profile. Thread-safe; blocks only for a new device and for the page.
 *
 * @param register see {@link dev.covey.master.vpn.devices.DeviceRegistry#register}
 */
public record AccountDetailsLoader(
        BiFunction<Resource<UserSpec, UserStatus>, DeviceInfo, UserDevices> register, TrafficHistory history) {
    SubscriptionProfile addTo(
            SubscriptionProfile profile,
            StoreView view,
            Resource<UserSpec, UserStatus> user,
            SubscriptionClient client) {
        int limit = user.spec().settings().deviceLimit().orElse(0);
        List<String> devices = limit == 0
                ? List.of()
                : client.device()
                        .filter(_ -> profile.account().state().allowsAccess())
                        .map(device -> register.apply(user, device))
                        .orElseGet(() -> UserDevices.of(view, user.id()))
                        .allowed(limit);
        return profile.withDetails(new AccountDetails(
                limit, devices, client.page() ? traffic(view, user.spec().number()) : List.of()));
    }

    private List<AccountDetails.DailyTraffic> traffic(StoreView view, long user) {
        try {
            return history
                    .read(new Resources(view), TrafficHistory.DEFAULT_DAYS, Optional.of(user), Optional.empty())
                    .days()
                    .entrySet()
                    .stream()
                    .map(day -> new AccountDetails.DailyTraffic(
                            day.getKey(), day.getValue().weighted()))
                    .toList();
        } catch (ProblemException e) {
            return List.of(); // the page is still useful without its chart
        }
    }
}
