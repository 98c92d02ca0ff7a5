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
 */
public record InboundSettings(
        @Setting(fixed = true, refersTo = Kind.NODE) String node,
        @Setting(byDefault = "\"\"", refersTo = Kind.ROUTE) String route,
        @Setting(computed = true, min = 1, max = 65535) int port,
        @Setting(label = "HOST[:PORT]") String masquerade,
        @Setting(byDefault = "false") boolean blockTorrents,

        @Setting(byDefault = "[]", option = "--allow-network", label = "CIDR")
        List<String> allowedNetworks) {

    public InboundSettings {
        FieldChecks.port("port", port);
        HostPort.parse("masquerade", masquerade, 443);
        allowedNetworks = List.copyOf(allowedNetworks);
        FieldChecks.maxCount("allowedNetworks", allowedNetworks.size(), 32);
        for (String network : allowedNetworks) {
            FieldChecks.require(
                    !CidrBlock.parse("allowedNetworks", network).address().isLinkLocalAddress(),
                    "allowedNetworks",
                    "cannot include a link-local range, where clouds serve the machine's credentials.");
        }
    }

    /** Returns a copy in the given route; empty for none. */
    public InboundSettings inRoute(String other) {
        return new InboundSettings(node, other, port, masquerade, blockTorrents, allowedNetworks);
    }
}
