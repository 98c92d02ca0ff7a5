package dev.covey.agent.guests.network;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.wire.v1.PortItem;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.util.Collection;

/** What containers and virtual machines have in common when they publish a port of their worker. Methods block. */
public final class PublishedPorts {
    private PublishedPorts() {}

    /** Returns {@code tcp} or {@code udp}. */
    public static String protocol(PortItem port) {
        return port.getUdp() ? "udp" : "tcp";
    }

    /** Returns whether no program on this worker has the port. */
    public static boolean isFree(PortItem port) {
        try (var _ = port.getUdp() ? new DatagramSocket(port.getOutside()) : new ServerSocket(port.getOutside())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Makes the kernel forget the UDP flows to ports whose forwarding has just changed. It translates a flow as it did
     * the first packet, for as long as the client keeps sending. A client such as WireGuard, which keeps its source
     * port, would otherwise never reach a new destination, and would still reach one that has been closed.
     */
    public static void resetUdpFlows(HostPrograms programs, Collection<PortItem> ports) {
        ports.stream()
                .filter(PortItem::getUdp)
                .map(port -> String.valueOf(port.getOutside()))
                .forEach(port -> programs.tryRun("conntrack", "--delete", "--proto", "udp", "--orig-port-dst", port));
    }
}
