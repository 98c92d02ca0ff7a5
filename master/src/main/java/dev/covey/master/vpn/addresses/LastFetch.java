package dev.covey.master.vpn.addresses;

import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a user's apps request the subscription, in the row {@code sf/USER}.
 *
 * @param address that of the last request
 * @param at cluster time. The same request changes it once an hour
 * @param app the last request's User-Agent
 * @param earlier the last requests at other addresses, newest first
 * @param handedOut present while nobody has made a request, and the address is the one that the user was given
 */
@OmitsAbsentFields
@StoredAt(LastFetch.PREFIX)
public record LastFetch(
        FetchAddress address,
        Instant at,
        Optional<String> app,
        @Setting(byDefault = "[]") List<AddressUse> earlier,
        Optional<Boolean> handedOut) {

    static final String PREFIX = "sf/";

    /** For this long, an address counts as in use although the user has come to another since. */
    static final Duration RECENTLY = Duration.ofDays(7);

    private static final Duration REFRESH_AFTER = Duration.ofHours(1);
    private static final int MAX_EARLIER = 7;

    /** Bounds the writes that a user causes by changing the address. */
    private static final Duration CHANGE_AFTER = Duration.ofSeconds(2);

    /** A user's last request at one address. */
    public record AddressUse(FetchAddress address, Instant at) {}

    /** Creates the record of a first request by an unknown app. */
    public LastFetch(FetchAddress address, Instant at) {
        this(address, at, Optional.empty(), List.of(), Optional.empty());
    }

    /** Reads the row of the user with this id. */
    public static Optional<LastFetch> of(StoreView view, String user) {
        return view.get(row(user)).map(row -> row.decode(LastFetch.class));
    }

    /** Plans to forget the requests of a user who is deleted or gets another subscription URL. */
    public static void forget(TransactionBuilder builder, StoreView view, String user) {
        Stream.of(row(user), UserRefusals.row(user))
                .filter(row -> view.get(row).isPresent())
                .forEach(builder::delete);
    }

    /** Returns whether anybody has made a request. */
    public boolean isFetched() {
        return handedOut.isEmpty();
    }

    /** A name that leads to several nodes causes no write each time. */
    boolean isOutdatedBy(FetchAddress next, Optional<String> nextApp, Instant now) {
        boolean same = next.url().equals(address.url()) && nextApp.equals(app);
        return !isFetched() || at.plus(same ? REFRESH_AFTER : CHANGE_AFTER).isBefore(now);
    }

    /** Returns the record after another request. */
    LastFetch followedBy(FetchAddress next, Optional<String> nextApp, Instant now) {
        List<AddressUse> others = uses(now)
                .filter(use -> isFetched() && !use.address().url().equals(next.url()))
                .limit(MAX_EARLIER)
                .toList();
        return new LastFetch(next, now, nextApp, others, Optional.empty());
    }

    /** Returns the last address, and the others that are in use. */
    Stream<AddressUse> uses(Instant now) {
        return Stream.concat(
                Stream.of(new AddressUse(address, at)),
                earlier.stream().filter(use -> use.at().plus(RECENTLY).isAfter(now)));
    }

    static String row(String user) {
        return PREFIX + user;
    }
}
