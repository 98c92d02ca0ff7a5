package dev.covey.master.cluster.administrators;

import dev.covey.model.json.Json;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;

/**
 * The total weighted traffic, in bytes, that VPN users have used while an administrator owned them. It is stored in the
 * row {@code x/owner-traffic/ADMIN}. The row is written together with the users' counters, and remains when the users
 * are deleted.
 */
public final class OwnerTraffic {

    public static final String PREFIX = "x/owner-traffic/";

    private OwnerTraffic() {}

    public static long of(StoreView view, String admin) {
        return view.get(PREFIX + admin).map(StoreRow::decodeNumber).orElse(0L);
    }

    /** Returns the change that adds bytes to what a view has. */
    public static RowMutation add(StoreView view, String admin, long bytes) {
        return new RowMutation.Put(PREFIX + admin, Json.utf8(Long.toString(of(view, admin) + bytes)));
    }
}
