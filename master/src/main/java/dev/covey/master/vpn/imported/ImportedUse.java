package dev.covey.master.vpn.imported;

import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.UserSpec;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Records when a user last fetched an imported subscription URL or connected with an imported secret. */
public enum ImportedUse {
    LINK,
    SECRET;

    /** Bounds the writes that a user causes. */
    private static final Duration RESOLUTION = Duration.ofHours(6);

    /** Returns the time of the last use, or one up to six hours before it. */
    Optional<Instant> last(StoreView view, UserSpec user) {
        return row(user).flatMap(view::get).map(row -> Instant.ofEpochSecond(row.decodeNumber()));
    }

    /** Returns the change that records a use now; empty if a recent one is recorded or the user was not imported. */
    public Optional<RowMutation.Put> record(StoreView view, UserSpec user, Instant now) {
        return row(user)
                .filter(_ ->
                        last(view, user).filter(now.minus(RESOLUTION)::isBefore).isEmpty())
                .map(row -> new RowMutation.Put(row, Json.utf8(Long.toString(now.getEpochSecond()))));
    }

    private Optional<String> row(UserSpec user) {
        return user.imported()
                .map(account -> PanelIndex.prefix(account.panel()) + EnumNames.of(this) + "/" + user.number());
    }
}
