package dev.covey.master.cluster.recovery;

import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The addresses of the masters before the last recovery or restore. One of those masters may still run, or may have
 * been recovered too.
 *
 * @param at when this incarnation began
 */
@StoredAt(FormerMasters.ROW)
public record FormerMasters(Instant at, List<Address> masters) {
    static final String ROW = "h/former-masters";

    /** After this long, their addresses probably belong to somebody else. */
    private static final Duration WATCHED_FOR = Duration.ofDays(30);

    /** A master's node id, and the address of its API. */
    public record Address(String id, String host, int port) {}

    /** Copies the list. */
    public FormerMasters {
        masters = List.copyOf(masters);
    }

    static FormerMasters of(Resources before, Instant at) {
        return new FormerMasters(
                at,
                before.list(CoreKinds.NODE).stream()
                        .filter(node -> node.spec().master())
                        .map(node -> new Address(
                                node.id(),
                                node.spec().address(),
                                node.spec().ports().https()))
                        .toList());
    }

    RowMutation.Put put() {
        return new RowMutation.Put(ROW, this);
    }

    /** Returns the masters that are still worth asking. */
    public static List<Address> watched(StoreView view, Instant now) {
        return view.get(ROW)
                .map(row -> row.decode(FormerMasters.class))
                .filter(former -> now.isBefore(former.at().plus(WATCHED_FOR)))
                .map(FormerMasters::masters)
                .orElse(List.of());
    }
}
