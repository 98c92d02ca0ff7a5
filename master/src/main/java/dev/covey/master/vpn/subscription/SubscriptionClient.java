package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.subscription.format.RequestedFormat;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import java.util.Optional;

/**
 * The app or browser that fetches a subscription.
 *
 * @param page whether it gets the web page
 * @param device absent unless it sent an id and gets an app's format
 */
public record SubscriptionClient(boolean page, Optional<DeviceInfo> device) {
    /** An app that sends no device id. */
    public static final SubscriptionClient UNKNOWN = new SubscriptionClient(false, Optional.empty());

    /** Returns the client of a request. */
    public static SubscriptionClient of(SubscriptionRequest request) {
        return RequestedFormat.of(request.format(), request.accept(), request.userAgent())
                .map(format -> switch (format) {
                    case RequestedFormat.Page _ -> new SubscriptionClient(true, Optional.empty());
                    case RequestedFormat.File _ -> new SubscriptionClient(false, request.device());
                })
                .orElse(UNKNOWN);
    }

    /** Returns whether the device limit keeps the servers from this app. */
    public boolean isRefused(SubscriptionProfile profile) {
        AccountDetails details = profile.details();
        return details.limitsDevices()
                && !page
                && profile.account().state().allowsAccess()
                && device.filter(own -> details.devices().contains(own.id())).isEmpty();
    }
}
