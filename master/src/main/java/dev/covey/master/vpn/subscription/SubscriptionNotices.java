package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.AmountFormatter;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import java.util.Optional;

/** Builds the messages that apps show instead of servers, such as "expired". */
final class SubscriptionNotices {

    /** The user may use the service, but no server works. */
    static final Notice NOWHERE = new Notice("No server is available now");

    static final Notice NO_DEVICE_ID = new Notice("Use an app that sends a device id (HWID)");

    private SubscriptionNotices() {}

    static Notice deviceLimit(int limit) {
        return new Notice("Device limit reached: " + limit);
    }

    /** Why this account may not use the service; absent if it may. */
    static Optional<Notice> of(AccountSummary account) {
        return switch (account.state()) {
            case ACTIVE, ON_HOLD -> Optional.empty();
            case DISABLED -> Optional.of(new Notice("Access is switched off"));
            case LIMITED -> Optional.of(new Notice("Data used up: " + AmountFormatter.bytes(account.limit())));
            case EXPIRED -> account.expiresAt().map(end -> new Notice("Expired on " + account.format(end)));
        };
    }
}
