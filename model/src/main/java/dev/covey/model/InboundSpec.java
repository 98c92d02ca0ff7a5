package dev.covey.model;

import java.util.List;

/**
 * An entry point into the VPN on one worker.
 *
 * @param node id of the worker
 * @param route id of its route; empty for none
 * @param masquerade the TLS 1.3 site that it masquerades as, {@code HOST} or {@code HOST:PORT}
 * @param blockTorrents whether to block BitTorrent
 * @param privateKey the sealed X25519 key for Reality
 * @param publicKey the key for clients, in base64url
 * @param shortIds 1-8 Reality short ids, each 2-16 hexadecimal digits
 * @param allowedNetworks at most 32 address ranges (CIDR) that its users may reach
 */
public record InboundSpec(
        String node,
        String route,
        Protocol protocol,
        int port,
        String masquerade,
        boolean blockTorrents,
        SealedSecret privateKey,
        String publicKey,
        List<String> shortIds,
        List<String> allowedNetworks)
        implements ResourceSpec {

    /** The supported VPN protocols. */
    public enum Protocol {
        VLESS_REALITY
    }

    public InboundSpec {
        FieldChecks.id("node", node);
        if (!route.isEmpty()) {
            FieldChecks.id("route", route);
        }
        allowedNetworks = List.copyOf(allowedNetworks);
        FieldChecks.maxCount("allowedNetworks", allowedNetworks.size(), 32);
        FieldChecks.port("port", port);
        HostPort.parse("masquerade", masquerade, 443);
        FieldChecks.text("publicKey", publicKey, 43, 43);
        shortIds = List.copyOf(shortIds);
        FieldChecks.range("shortIds", shortIds.size(), 1, 8);
        for (String id : shortIds) {
            FieldChecks.that(id.matches("([0-9a-f]{2}){1,8}"), "shortIds", "2-16 hexadecimal digits", id);
        }
    }

    /** The masquerade site with its port. */
    public HostPort site() {
        return HostPort.parse("masquerade", masquerade, 443);
    }

    /** Returns a copy in the given route; empty for none. */
    public InboundSpec inRoute(String other) {
        return new InboundSpec(
                node,
                other,
                protocol,
                port,
                masquerade,
                blockTorrents,
                privateKey,
                publicKey,
                shortIds,
                allowedNetworks);
    }
}
