package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.vpn.split.SplitPolicy;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.master.vpn.subscription.profile.AccountSummary;
import dev.covey.master.vpn.subscription.profile.ProfileBranding;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileUrls;
import dev.covey.master.vpn.subscription.profile.SubscriptionProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A {@link SubscriptionProfile} with its entries split by type, so that it can be read from JSON. It only names its
 * split lists, and leaves the logo to the {@link LogoCache}.
 */
public record RelayedProfile(
        String title,
        String supportUrl,
        ProfileUrls urls,
        String user,
        AccountSummary account,
        List<ProfileEntry.Server> servers,
        List<ProfileEntry.Notice> notices,
        Optional<AccountDetails> details,
        Optional<Map<String, SplitPolicy>> split,
        Optional<ProfileBranding> branding) {

    static RelayedProfile of(SubscriptionProfile profile) {
        return new RelayedProfile(
                profile.title(),
                profile.supportUrl(),
                profile.urls(),
                profile.user(),
                profile.account(),
                entries(profile, ProfileEntry.Server.class),
                entries(profile, ProfileEntry.Notice.class),
                Optional.of(profile.details()),
                Optional.of(profile.split().policies()),
                Optional.of(profile.branding().withLogo("")));
    }

    SubscriptionProfile toProfile() {
        List<ProfileEntry> entries =
                Stream.<ProfileEntry>concat(servers.stream(), notices.stream()).toList();
        return new SubscriptionProfile(
                title,
                supportUrl,
                urls,
                user,
                account,
                entries,
                details.orElse(AccountDetails.NONE),
                new SplitRouting(split.orElse(Map.of()), Map.of()),
                branding.orElse(ProfileBranding.NONE));
    }

    private static <T> List<T> entries(SubscriptionProfile profile, Class<T> type) {
        return profile.entries().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
