package dev.covey.master.cluster.addresses;

import dev.covey.model.net.VirtualIp;
import dev.covey.runtime.control.Effect;

/**
 * Holds the virtual IP on this machine until the leader term ends or the address is removed.
 *
 * @param waits whether to wait first, because another machine may have held the address just before this leader term
 * @param attempt the number of the attempt in this leader term
 */
public record HoldVirtualIpEffect(VirtualIp ip, boolean waits, int attempt) implements Effect {

    /** The stage reported once the address is held. */
    public static final String HELD = "held";

    @Override
    public String id() {
        return "virtual-ip %s%%%s %d".formatted(ip.address(), ip.networkInterface(), attempt);
    }

    @Override
    public String row() {
        return HeldAddress.ROW;
    }
}
