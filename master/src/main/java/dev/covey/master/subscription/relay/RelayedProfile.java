package dev.covey.master.subscription.relay;

import dev.covey.master.subscription.profile.Account;
import dev.covey.master.subscription.profile.Entry;
import dev.covey.master.subscription.profile.Profile;
import dev.covey.master.subscription.profile.ProfileUrls;
import java.util.List;
import java.util.stream.Stream;

/** A {@link Profile} with its entries split by type, so that it can be read from JSON. */
public record RelayedProfile(
        String title,
        String supportUrl,
        ProfileUrls urls,
        String user,
        Account account,
        List<Entry.Server> servers,
        List<Entry.Notice> notices) {

    static RelayedProfile of(Profile profile) {
        return new RelayedProfile(
                profile.title(),
                profile.supportUrl(),
                profile.urls(),
                profile.user(),
                profile.account(),
                entries(profile, Entry.Server.class),
                entries(profile, Entry.Notice.class));
    }

    Profile toProfile() {
        List<Entry> entries = Stream.<Entry>concat(servers.stream(), notices.stream()).toList();
        return new Profile(title, supportUrl, urls, user, account, entries);
    }

    private static <T> List<T> entries(Profile profile, Class<T> type) {
        return profile.entries().stream().filter(type::isInstance).map(type::cast).toList();
    }
}
