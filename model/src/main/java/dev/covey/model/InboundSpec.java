package dev.covey.model;

import java.util.List;

/**
 * An entry point into the VPN on one worker.
 *
 * @param privateKey the sealed X25519 key for Reality
 * @param publicKey the key for clients, in base64url
 * @param shortIds 1-8 Reality short ids, each 2-16 hexadecimal digits
 */
public record InboundSpec(
        InboundSettings settings, Protocol protocol, SealedSecret privateKey, String publicKey, List<String> shortIds)
        implements ResourceSpec {

    /** The supported VPN protocols. */
    public enum Protocol {
        VLESS_REALITY
    }

    public InboundSpec {
        FieldChecks.id("node", settings.node());
        if (!settings.route().isEmpty()) {
            FieldChecks.id("route", settings.route());
        }
        FieldChecks.text("publicKey", publicKey, 43, 43);
        shortIds = List.copyOf(shortIds);
        FieldChecks.range("shortIds", shortIds.size(), 1, 8);
        for (String id : shortIds) {
            FieldChecks.that(id.matches("([0-9a-f]{2}){1,8}"), "shortIds", "2-16 hexadecimal digits", id);
        }
    }

    /** The id of its worker. */
    public String node() {
        return settings.node();
    }

    /** The id of its route; empty for none. */
    public String route() {
        return settings.route();
    }

    /** The TCP port that it listens on. */
    public int port() {
        return settings.port();
    }

    /** The masquerade site with its port. */
    public HostPort site() {
        return HostPort.parse("masquerade", settings.masquerade(), 443);
    }

    /** The loopback port on its worker that serves the masquerade site; 0 if the site is elsewhere. */
    public int sitePort() {
        return settings.ownSite() ? SharedPorts.RELAY : settings.localPort();
    }

    /** Whether connections to {@link #sitePort} start with a PROXY header. */
    public boolean sendsProxyHeader() {
        return settings.ownSite() || settings.proxyProtocol();
    }

    /** Returns a copy with other settings. */
    public InboundSpec withSettings(InboundSettings other) {
        return new InboundSpec(other, protocol, privateKey, publicKey, shortIds);
    }

    /** Returns a copy in the given route; empty for none. */
    public InboundSpec inRoute(String other) {
        return withSettings(settings.inRoute(other));
    }
}
