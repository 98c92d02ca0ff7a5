package dev.covey.master.vpn.limits;

import dev.covey.master.cluster.administrators.OwnedUsers;
import dev.covey.master.cluster.administrators.QuotaPeriod;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSettings;
import dev.covey.model.vpn.UserSpec;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/** Writes the rows from which {@link OwnedUsers} counts the users of a reseller. */
public final class OwnedUserIndex {
    private OwnedUserIndex() {}

    /** Adds to a transaction what the creation, change or deletion of a user does to the index. */
    static void index(TransactionBuilder builder, Optional<UserSpec> before, Optional<UserSpec> after) {
        Optional<String> oldRow = before.flatMap(OwnedUserIndex::row);
        Optional<String> newRow = after.flatMap(OwnedUserIndex::row);
        if (!oldRow.equals(newRow)) {
            oldRow.ifPresent(builder::delete);
        }
        if (!oldRow.equals(newRow) || limit(before) != limit(after)) {
            newRow.ifPresent(row -> builder.put(row, Json.utf8(Long.toString(limit(after)))));
        }
    }

    static long limit(Optional<UserSpec> user) {
        return user.map(spec -> spec.inThisPeriod().dataLimitBytes()).orElse(0L);
    }

    private static Optional<String> row(UserSpec user) {
        return user.settings().owner().map(admin -> OwnedUsers.prefix(admin) + user.number());
    }

    /** Returns whether a user's owner has used up their data quota. */
    public static boolean isOwnerOverQuota(StoreView view, UserSettings user) {
        return user.owner()
                .flatMap(admin -> QuotaPeriod.of(view, admin))
                .filter(period -> period.level() == QuotaPeriod.Level.EXHAUSTED)
                .isPresent();
    }
}
