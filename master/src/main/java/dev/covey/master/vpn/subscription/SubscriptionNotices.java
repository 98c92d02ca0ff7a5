package dev.covey.master.vpn.subscription;

import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.AmountFormatter;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import dev.covey.model.language.MessageCatalog;
import java.util.Optional;

/**
 * Builds the messages that apps show instead of servers, such as "expired". A profile holds its notice in English. The
 * node that answers the client translates the notice.
 */
final class SubscriptionNotices {
    /** The user may use the service, but no server works. */
    static final Notice NOWHERE = noServer(MessageCatalog.ENGLISH);

    private SubscriptionNotices() {}

    private static Notice noServer(MessageCatalog messages) {
        return new Notice(messages.text("notice.noServer"));
    }

    static Notice noRoute(MessageCatalog messages) {
        return new Notice(messages.text("notice.noRoute"));
    }

    static Notice noDeviceId(MessageCatalog messages) {
        return new Notice(messages.text("notice.noDeviceId"));
    }

    static Notice deviceLimit(int limit, MessageCatalog messages) {
        return new Notice(messages.text("notice.deviceLimit", limit));
    }

    /** Why this account may not use the service; absent if it may. */
    static Optional<Notice> of(AccountSummary account) {
        return of(account, MessageCatalog.ENGLISH);
    }

    private static Optional<Notice> of(AccountSummary account, MessageCatalog messages) {
        Optional<String> reason = switch (account.state()) {
            case ACTIVE, ON_HOLD -> Optional.empty();
            case DISABLED -> Optional.of(messages.text("notice.disabled"));
            case LIMITED ->
                Optional.of(messages.text("notice.limited", AmountFormatter.bytes(account.limit(), messages)));
            case EXPIRED ->
                account.expiresAt()
                        .map(end -> messages.text("notice.expired", messages.leftToRight(account.format(end))));
        };
        return reason.map(Notice::new);
    }

    /** Translates a profile's notice. A notice that only a newer master knows stays in English. */
    static SubscriptionProfile translate(SubscriptionProfile profile, MessageCatalog messages) {
        if (profile.entries().getFirst().equals(NOWHERE)) {
            return profile.withNotice(noServer(messages));
        }
        return of(profile.account(), messages).map(profile::withNotice).orElse(profile);
    }
}
