package dev.covey.master.vpn.addresses;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.SinceLevel;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last time that a user was refused for each reason, in the row {@code sr/USER}.
 *
 * @param refusals newest first
 */
@SinceLevel(3)
@StoredAt(UserRefusals.PREFIX)
public record UserRefusals(List<UserRefusal> refusals) {

    static final String PREFIX = "sr/";

    /** Bounds the writes that a user causes. */
    private static final Duration REFRESH_AFTER = Duration.ofMinutes(10);

    /** Why a user's app got no servers, or could not connect. */
    public enum RefusalReason {
        DISABLED,
        EXPIRED,
        DATA_LIMIT,
        DEVICE_LIMIT,
        NO_DEVICE_ID,
        ADDRESS_LIMIT
    }

    /**
     * The last refusal for one reason.
     *
     * @param at When it happened. A repetition within ten minutes is not recorded.
     */
    public record UserRefusal(RefusalReason reason, Instant at) {}

    /** Reads those of the user with this id. */
    public static List<UserRefusal> of(StoreView view, String user) {
        return view.get(row(user))
                .map(row -> row.decode(UserRefusals.class).refusals())
                .orElse(List.of());
    }

    /** Returns the change that records a refusal now; empty if a recent one is recorded. */
    public static Optional<RowMutation.Put> record(StoreView view, String user, RefusalReason reason, Instant now) {
        List<UserRefusal> known = of(view, user);
        if (!FeatureLevel.isKnownToReach(view, 3)
                || known.stream()
                        .anyMatch(each -> each.reason() == reason
                                && each.at().plus(REFRESH_AFTER).isAfter(now))) {
            return Optional.empty();
        }
        List<UserRefusal> all = Stream.concat(
                        Stream.of(new UserRefusal(reason, now.truncatedTo(ChronoUnit.SECONDS))),
                        known.stream().filter(each -> each.reason() != reason))
                .toList();
        return Optional.of(new RowMutation.Put(row(user), new UserRefusals(all)));
    }

    static String row(String user) {
        return PREFIX + user;
    }
}
