package dev.covey.master.cluster.addresses;

import dev.covey.model.Copyable;
import dev.covey.model.StoredAt;
import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * Records which master may hold the virtual IP, in the row {@code e/virtual-ip}. Written before the address is taken,
 * so that the next active master knows whether to wait.
 *
 * @param ip absent once the virtual IP is removed
 * @param node the node that may hold it
 * @param epoch the epoch of the last write
 * @param waits whether the node must wait first, because another node may have held the address just before
 * @param attempt number of failed attempts in this epoch
 * @param held whether the node has confirmed holding it
 * @param problem the last error; empty if none
 */
@Copyable
@StoredAt(HeldAddress.ROW)
public record HeldAddress(
        Optional<VirtualIp> ip, String node, String epoch, boolean waits, int attempt, boolean held, String problem)
        implements HeldAddressBuilder.With {

    /** The key of the row. */
    public static final String ROW = "e/virtual-ip";

    /** Reads the row from the store. */
    public static Optional<HeldAddress> of(StoreView view) {
        return view.get(ROW).map(HeldAddress::read);
    }

    private static HeldAddress read(StoreRow row) {
        return row.decode(HeldAddress.class);
    }

    /** Returns a copy without an address that still records the last holder. */
    public HeldAddress ended() {
        return with().ip(Optional.empty()).held(false).problem("").build();
    }

    /** Returns a copy marked as held. */
    public HeldAddress taken() {
        return with().held(true).problem("").build();
    }

    /** Returns a copy that records a failed attempt. */
    public HeldAddress failed(String why) {
        return with().attempt(attempt + 1).held(false).problem(why).build();
    }
}
