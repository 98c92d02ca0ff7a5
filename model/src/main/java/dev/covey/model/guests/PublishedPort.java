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
 */
public record PublishedPort(
        int outside,
        int inside,
        @Setting(byDefault = "\"tcp\"") PortProtocol protocol) {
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

    public PublishedPort {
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

    /** Returns whether it leads to this TCP port of the instance. */
    public boolean leadsTo(int tcpPort) {
        return !usesUdp() && inside == tcpPort;
    }

    /** Returns the worker's port with its protocol. */
    public ClaimedItem.Port onWorker() {
        return new ClaimedItem.Port(outside, usesUdp());
    }
}
