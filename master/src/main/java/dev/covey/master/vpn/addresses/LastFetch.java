package dev.covey.master.vpn.addresses;

import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A user's last request for the subscription, in the row {@code sf/USER}.
 *
 * @param at cluster time. Later requests at the same address change it once a day
 */
@StoredAt(LastFetch.PREFIX)
public record LastFetch(FetchAddress address, Instant at) {

    static final String PREFIX = "sf/";

    private static final Duration REFRESH_AFTER = Duration.ofDays(1);

    /** Bounds the writes that a user causes by changing the address. */
    private static final Duration CHANGE_AFTER = Duration.ofSeconds(2);

    /** Reads the row of the user with this id. */
    public static Optional<LastFetch> of(StoreView view, String user) {
        return view.get(row(user)).map(row -> row.decode(LastFetch.class));
    }

    /** Plans to forget the address of a user who is deleted or gets another subscription URL. */
    public static void forget(TransactionBuilder builder, StoreView view, String user) {
        view.get(row(user)).ifPresent(row -> builder.delete(row.key()));
    }

    /** A name that leads to several nodes causes no write each time. */
    boolean isOutdatedBy(FetchAddress next, Instant now) {
        return at.plus(next.url().equals(address.url()) ? REFRESH_AFTER : CHANGE_AFTER)
                .isBefore(now);
    }

    static String row(String user) {
        return PREFIX + user;
    }
}
