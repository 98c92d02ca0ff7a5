package dev.covey.agent.elastic.balancer.floating;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.host.LeasedAddress;
import java.io.IOException;
import java.net.Inet4Address;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the connections of a draining worker open after the floating address has left it.
 *
 * <p>That worker keeps the address on its loopback interface, as in LVS direct routing. The new holder passes it the
 * packets of connections that it does not know, instead of resetting them. Without nftables the address still moves.
 * Blocks; for one thread.
 */
final class ConnectionHandover {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionHandover.class);
    private static final Path SETTINGS = Path.of("/proc/sys/net/ipv4/conf");
    private static final int LOOPBACK_INDEX = 1;

    /** Outlasts a restart of the agent; the kernel cleans up after one that never returns. */
    private static final Duration LEASE = Duration.ofMinutes(1);

    private final Inet4Address address;
    private final HostPrograms programs;
    private final LeasedAddress onLoopback;
    private @Nullable String forwardsTo;

    ConnectionHandover(Inet4Address address, HostPrograms programs) {
        this.address = address;
        this.programs = programs;
        this.onLoopback = new LeasedAddress(address, LOOPBACK_INDEX);
    }

    /** Takes this worker's part in a handover, if there is one. Call it before the priority drops. */
    void apply(AddressSubnet subnet, AddressClaim claim) {
        forward(subnet.contains(claim.predecessor()) ? claim.predecessor() : "");
        try {
            if (claim.withdrawn()) {
                // ARP must neither answer for the address on the loopback interface nor ask in its name.
                raise(subnet, "arp_ignore", "1");
                raise(subnet, "arp_announce", "2");
                onLoopback.assign(LEASE);
            } else {
                onLoopback.release();
            }
        } catch (IOException e) {
            LOG.debug("cannot keep {} for open connections", address.getHostAddress(), e);
        }
    }

    /** Ends this worker's part. */
    void remove() throws IOException {
        forward("");
        onLoopback.release();
    }

    private void forward(String predecessor) {
        if (predecessor.equals(forwardsTo)) {
            return;
        }
        forwardsTo = predecessor;
        String table = "covey_handover_" + address.getHostAddress().replace('.', '_');
        String rules = predecessor.isEmpty() ? "" : forwarding(table, address.getHostAddress(), predecessor);
        try {
            programs.pipe("table ip %1$s\ndelete table ip %1$s\n%2$s".formatted(table, rules), "nft", "-f", "-");
        } catch (IOException e) {
            LOG.warn("open connections are reset when {} moves here: {}", address.getHostAddress(), e.getMessage());
        }
    }

    private static void raise(AddressSubnet subnet, String setting, String value) throws IOException {
        Path file = SETTINGS.resolve(subnet.device().getName()).resolve(setting);
        if (KernelFiles.read(file).strip().compareTo(value) < 0) {
            Files.writeString(file, value);
        }
    }

    /** A packet of one of this worker's own connections has a tracked state, or a socket other than the listener. */
    private static String forwarding(String table, String address, String predecessor) {
        return """
            table ip %s {
                chain handover {
                    type filter hook prerouting priority mangle
                    ip daddr %s tcp flags & syn == 0 ct state new,invalid socket wildcard 1 dup to %s drop
                }
            }
            """.formatted(table, address, predecessor);
    }
}
