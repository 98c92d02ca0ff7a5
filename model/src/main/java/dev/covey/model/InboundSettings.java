package dev.covey.model;

import java.util.List;

/**
 * What an administrator decides about an inbound.
 *
 * @param node Its worker.
 * @param route Its route; empty for none.
 * @param port The TCP port that it listens on. A new inbound gets the first free port from 8446.
 * @param masquerade HOST[:PORT] of the TLS 1.3 site that it looks like.
 * @param blockTorrents Whether it blocks BitTorrent.
 * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can reach.
 * @param ownSite Whether the masquerade is a domain of this cluster. The inbound then shares port 443 with all sites.
 * @param localPort The port at 127.0.0.1 of a web server on its worker that serves the masquerade site; 0 for none.
 * @param proxyProtocol Whether the web server at the local port gets each visitor's address in a PROXY header.
 */
public record InboundSettings(
        @Setting(fixed = true, refersTo = Kind.NODE) String node,
        @Setting(byDefault = "\"\"", refersTo = Kind.ROUTE) String route,
        @Setting(computed = true, min = 1, max = 65535) int port,
        @Setting(label = "HOST[:PORT]") String masquerade,
        @Setting(byDefault = "false") boolean blockTorrents,

        @Setting(byDefault = "[]", option = "--allow-network", label = "CIDR")
        List<String> allowedNetworks,

        @Setting(byDefault = "false") boolean ownSite,
        @Setting(byDefault = "0", min = 0, max = 65535) int localPort,
        @Setting(byDefault = "false") boolean proxyProtocol) {

    /** Creates settings with a masquerade site on the internet. */
    public InboundSettings(
            String node, String route, int port, String masquerade, boolean blockTorrents, List<String> networks) {
        this(node, route, port, masquerade, blockTorrents, networks, false, 0, false);
    }

    public InboundSettings {
        FieldChecks.port("port", port);
        HostPort.parse("masquerade", masquerade, 443);
        FieldChecks.range("localPort", localPort, 0, 65535);
        FieldChecks.require(localPort != port, "localPort", "cannot be the inbound's own port.");
        FieldChecks.require(!ownSite || localPort == 0, "localPort", "cannot be combined with an own site.");
        FieldChecks.require(!ownSite || port == SharedPorts.TLS, "port", "must be 443 to share it with an own site.");
        FieldChecks.require(!proxyProtocol || localPort != 0, "proxyProtocol", "needs a local port.");
        allowedNetworks = List.copyOf(allowedNetworks);
        CidrBlock.checkAllowList("allowedNetworks", allowedNetworks);
    }

    /** Returns a copy in the given route; empty for none. */
    public InboundSettings inRoute(String other) {
        return new InboundSettings(
                node, other, port, masquerade, blockTorrents, allowedNetworks, ownSite, localPort, proxyProtocol);
    }
}
