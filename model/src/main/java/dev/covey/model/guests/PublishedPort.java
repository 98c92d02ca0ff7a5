package dev.covey.model.guests;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.claims.ClaimedItem;
import java.util.List;

/**
 * Maps a port of a worker to a port of an instance.
 *
 * @param outside The worker's port.
 * @param inside The instance's port.
 * @param protocol To publish a port for both protocols, list it twice.
 * @param address The only IPv4 address of the worker that has the port, such as 127.0.0.1; empty for all of them.
 */
public record PublishedPort(
        int outside,
        int inside,
        @Setting(byDefault = "\"tcp\"") PortProtocol protocol,
        @Setting(byDefault = "\"\"") String address) {
    private static final int MAX_PORTS = 32;

    /** The transport protocol of a port. */
    public enum PortProtocol {
        TCP,
        UDP
    }

    /** Maps a TCP port. */
    public PublishedPort(int outside, int inside) {
        this(outside, inside, PortProtocol.TCP);
    }

    /** Maps a port on all addresses of the worker. */
    public PublishedPort(int outside, int inside, PortProtocol protocol) {
        this(outside, inside, protocol, "");
    }

    public PublishedPort {
        address = address.equals("0.0.0.0") ? "" : address;
        FieldChecks.that(
                address.matches("|(%1$s\\.){3}%1$s".formatted("(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])")),
                "ports.address",
                "an IPv4 address",
                address);
        FieldChecks.port("ports.outside", outside);
        FieldChecks.port("ports.inside", inside);
    }

    /** Returns an unmodifiable copy of one instance's ports, or refuses the field that has them. */
    static List<PublishedPort> checked(String field, List<PublishedPort> ports) {
        FieldChecks.maxCount(field, ports.size(), MAX_PORTS);
        FieldChecks.require(
                ports.stream().map(PublishedPort::onWorker).distinct().count() == ports.size(),
                field,
                "cannot use a worker port twice.");
        return List.copyOf(ports);
    }

    /** Returns whether the protocol is UDP. */
    public boolean usesUdp() {
        return protocol == PortProtocol.UDP;
    }

    /** Returns whether it leads a load balancer to this TCP port of the instance. */
    public boolean leadsTo(int tcpPort) {
        return !usesUdp() && inside == tcpPort && address.isEmpty();
    }

    /** Returns whether only programs on the worker can connect to it. */
    public boolean isOnLoopback() {
        return address.startsWith("127.");
    }

    /** Returns the worker's port with its protocol. */
    public ClaimedItem.Port onWorker() {
        return new ClaimedItem.Port(outside, usesUdp());
    }
}
