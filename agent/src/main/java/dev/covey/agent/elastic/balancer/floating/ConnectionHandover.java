package dev.covey.agent.elastic.balancer.floating;

import dev.covey.agent.platform.host.LeasedAddress;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.hoststate.KernelSettings;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.agent.platform.hoststate.ResourceKeeper;
import java.io.IOException;
import java.net.Inet4Address;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connections of a draining worker open after the floating address has left it.
 *
 * <p>The draining worker keeps the address on its loopback interface, as in LVS direct routing. When the new holder
 * receives a packet of an unknown connection, it forwards the packet to the draining worker instead of resetting the
 * connection. Without nftables the address still moves, but open connections are not kept. Blocks; for one thread.
 */
final class ConnectionHandover {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandover.class);
    private static final int LOOPBACK_INDEX = 1;

    /** Outlasts a restart of the agent; the kernel cleans up after one that never returns. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private final Inet4Address address;
    private final NftablesTable table;
    private final ResourceKeeper arp;
    private final LeasedAddress onLoopback;
    private @Nullable String forwardsTo;

    ConnectionHandover(Inet4Address address, HostState host) {
        this.address = address;
        this.table = new NftablesTable(
                host, "ip covey_handover_" + address.getHostAddress().replace('.', '_'));
        this.arp = host.keeper();
        this.onLoopback = new LeasedAddress(address, LOOPBACK_INDEX);
    }

    /** Takes this worker's part in a handover, if there is one. Call it before the priority drops. */
    void apply(AddressSubnet subnet, AddressClaim claim) {
        forward(subnet.contains(claim.predecessor()) ? claim.predecessor() : "");
        try {
            if (claim.withdrawn()) {
                // ARP must neither answer for the address on the loopback interface nor ask in its name.
                NetworkDevice device = new NetworkDevice(
                        subnet.device().getName(), subnet.device().getIndex());
                arp.apply(new KernelSettings(
                        List.of(atLeast(device, "arp_ignore", "1"), atLeast(device, "arp_announce", "2"))));
                onLoopback.assign(LEASE);
            } else {
                arp.release();
                onLoopback.release();
            }
        } catch (IOException e) {
            LOG.debug("cannot keep {} for open connections", address.getHostAddress(), e);
        }
    }

    /** Ends this worker's part. */
    void remove() throws IOException {
        forward("");
        arp.release();
        onLoopback.release();
    }

    private void forward(String predecessor) {
        if (predecessor.equals(forwardsTo)) {
            return;
        }
        forwardsTo = predecessor;
        try {
            table.apply(predecessor.isEmpty() ? "" : forwarding(address.getHostAddress(), predecessor));
        } catch (IOException e) {
            LOG.warn("open connections are reset when {} moves here: {}", address.getHostAddress(), e.getMessage());
        }
    }

    /** Leaves a stricter value as the administrator has set it. */
    private static KernelSettings.Setting atLeast(NetworkDevice device, String name, String value) {
        String actual = KernelSettings.Setting.ipv4(device, "conf", name, value).actual();
        return KernelSettings.Setting.ipv4(device, "conf", name, actual.compareTo(value) > 0 ? actual : value);
    }

    /** A packet of one of this worker's own connections has a tracked state, or a socket other than the listener. */
    private static String forwarding(String address, String predecessor) {
        return """
            chain handover {
                type filter hook prerouting priority mangle
                ip daddr %s tcp flags & syn == 0 ct state new,invalid socket wildcard 1 dup to %s drop
            }
            """.formatted(address, predecessor);
    }
}
