package dev.covey.master.vpn.subscription.profile;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.Copyable;
import java.util.List;

/**
 * The subscription of one user at one moment.
 *
 * @param title shown above the server entries
 * @param supportUrl empty for none
 * @param urls where it is fetched from: secret
 * @param user the user's name
 * @param entries at least one: servers, or a single notice
 */
@Copyable
public record SubscriptionProfile(
        String title,
        String supportUrl,
        ProfileUrls urls,
        String user,
        AccountSummary account,
        List<ProfileEntry> entries,
        AccountDetails details,
        SplitRouting split,
        ProfileBranding branding)
        implements SubscriptionProfileBuilder.With {

    /** Creates a profile without details. */
    public SubscriptionProfile(
            String title,
            String supportUrl,
            ProfileUrls urls,
            String user,
            AccountSummary account,
            List<ProfileEntry> entries) {
        this(
                title,
                supportUrl,
                urls,
                user,
                account,
                entries,
                AccountDetails.NONE,
                SplitRouting.NONE,
                ProfileBranding.NONE);
    }

    /** Copies the list. */
    public SubscriptionProfile {
        entries = List.copyOf(entries);
        if (entries.isEmpty()) {
            throw new IllegalArgumentException("a profile without entries");
        }
    }

    /** The URL that users are given. */
    public String url() {
        return urls.primary();
    }

    /** Returns a copy with a notice in place of its entries. */
    public SubscriptionProfile withNotice(ProfileEntry.Notice notice) {
        return withEntries(List.of(notice));
    }

    /** Returns a copy with the servers of one route, or with a notice if it has none. */
    public SubscriptionProfile onlyRoute(String name, ProfileEntry.Notice unavailable) {
        List<ProfileEntry> kept = entries.stream()
                .filter(entry -> entry instanceof ProfileEntry.Notice
                        || split.policyOf(entry.name()).route().equals(name))
                .toList();
        return kept.isEmpty() ? withNotice(unavailable) : withEntries(kept);
    }

    /**
     * Returns whether it has split lists, multiplexing or fragmentation, for which standard share links have no place.
     */
    public boolean needsFullConfiguration() {
        return split.usesLists()
                || entries.stream()
                        .anyMatch(entry -> entry instanceof ProfileEntry.Server server
                                && (server.target().options().multiplex() > 0
                                        || !server.target().options().fragment().isEmpty()));
    }

    /** Omits all secrets. */
    @Override
    public String toString() {
        return "Profile[" + user + ", " + account.state() + "]";
    }
}
