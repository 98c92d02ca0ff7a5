package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.addresses.FetchAddress;
import dev.covey.master.vpn.addresses.UserRefusals.RefusalReason;
import dev.covey.master.vpn.devices.DeviceInfo;
import dev.covey.master.vpn.subscription.format.RequestedFormat;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.DisplayNames;
import java.util.Optional;

/**
 * The app or browser that fetches a subscription.
 *
 * @param page whether it gets the web page
 * @param device absent unless it sent an id and gets an app's format
 * @param address absent without a Host header
 * @param app the start of its User-Agent
 */
public record SubscriptionClient(
        boolean page, Optional<DeviceInfo> device, Optional<FetchAddress> address, Optional<String> app) {

    private static final int MAX_APP_LENGTH = 64;
    /** An app that sends no device id. */
    public static final SubscriptionClient UNKNOWN =
            new SubscriptionClient(false, Optional.empty(), Optional.empty(), Optional.empty());

    public SubscriptionClient {
        app = app.map(text -> DisplayNames.prefix(text.strip(), MAX_APP_LENGTH).replaceAll("[^ -~]", "?"));
    }

    /** Returns the client of a request. */
    public static SubscriptionClient of(SubscriptionRequest request) {
        return RequestedFormat.of(request.format(), request.accept(), request.userAgent())
                .map(format -> switch (format) {
                    case RequestedFormat.Page _ ->
                        new SubscriptionClient(true, Optional.empty(), request.address(), request.userAgent());
                    case RequestedFormat.File _ ->
                        new SubscriptionClient(false, request.device(), request.address(), request.userAgent());
                })
                .orElse(UNKNOWN);
    }

    /** Returns a copy that has come through the node with this id, whatever that node has claimed. */
    public SubscriptionClient through(String node) {
        return new SubscriptionClient(page, device, address.map(each -> each.on(node)), app);
    }

    /** Returns why this app gets no servers. */
    public Optional<RefusalReason> refusal(SubscriptionProfile profile) {
        return page
                ? Optional.empty()
                : switch (profile.account().state()) {
                    case DISABLED -> Optional.of(RefusalReason.DISABLED);
                    case EXPIRED -> Optional.of(RefusalReason.EXPIRED);
                    case LIMITED -> Optional.of(RefusalReason.DATA_LIMIT);
                    case ACTIVE, ON_HOLD ->
                        Optional.of(device.isPresent() ? RefusalReason.DEVICE_LIMIT : RefusalReason.NO_DEVICE_ID)
                                .filter(_ -> isRefused(profile));
                };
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
