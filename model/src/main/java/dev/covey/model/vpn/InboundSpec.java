package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.ResourceLookup;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.claims.Claimant;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.cluster.nodes.NodePart;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.net.HostPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * An entry point into the VPN on one worker.
 *
 * @param privateKey the sealed X25519 key for Reality. Every inbound has one, because other secrets derive from it.
 * @param publicKey the key that all clients get: Reality's in base64url, the server key of Shadowsocks 2022, or empty
 * @param shortIds up to 64 Reality short ids, each 0-16 hexadecimal digits
 * @param tls present if its security is TLS
 * @param hops one for each of {@link InboundChain#hops}
 */
@Copyable
public record InboundSpec(
        InboundSettings settings,
        SealedSecret privateKey,
        String publicKey,
        List<String> shortIds,
        Optional<InboundTls> tls,
        List<InboundHop> hops)
        implements ResourceSpec, Claimant, NodePart, InboundSpecBuilder.With {

    /** Creates an inbound without a certificate. */
    public InboundSpec(InboundSettings settings, SealedSecret privateKey, String publicKey, List<String> shortIds) {
        this(settings, privateKey, publicKey, shortIds, Optional.empty(), List.of());
    }

    public InboundSpec {
        // Rows from before chains have no such field.
        hops = List.copyOf(Objects.requireNonNullElse(hops, List.of()));
        FieldChecks.id("node", settings.node());
        if (!settings.route().isEmpty()) {
            FieldChecks.id("route", settings.route());
        }
        boolean reality = settings.stack().security() == ProtocolStack.Security.REALITY;
        FieldChecks.text("publicKey", publicKey, reality ? 43 : 0, reality ? 43 : 44);
        shortIds = List.copyOf(shortIds);
        FieldChecks.range("shortIds", shortIds.size(), reality ? 1 : 0, 64);
        for (String id : shortIds) {
            FieldChecks.that(id.matches("([0-9a-f]{2}){0,8}"), "shortIds", "up to 8 pairs of hexadecimal digits", id);
        }
    }

    /** The id of its worker. */
    @Override
    public String node() {
        return settings.node();
    }

    /** The id of its route; empty for none. */
    public String route() {
        return settings.route();
    }

    /** The port that it listens on. */
    public int port() {
        return settings.port();
    }

    /** The masquerade site with its port. Only Reality has one. */
    public HostPort site() {
        return HostPort.parse("masquerade", settings.site().masquerade(), 443);
    }

    /** The loopback port on its worker that serves the masquerade site; 0 if the site is elsewhere. */
    public int sitePort() {
        return settings.site().ownSite() ? SharedPorts.RELAY : settings.site().localPort();
    }

    /** Whether connections to {@link #sitePort} start with a PROXY header. */
    public boolean sendsProxyHeader() {
        return settings.site().ownSite() || settings.site().proxyProtocol();
    }

    /** Returns a copy in the given route; empty for none. */
    public InboundSpec inRoute(String other) {
        return withSettings(settings.inRoute(other));
    }

    /** Returns a copy with other keys. */
    public InboundSpec withKeys(SealedSecret secret, String forClients, List<String> ids) {
        return new InboundSpec(settings, secret, forClients, ids, tls, hops);
    }

    /** Returns a copy with another certificate or issuer. */
    public InboundSpec withTls(InboundTls other) {
        return withTls(Optional.of(other));
    }

    /** The TCP port that it takes on each of its workers, by node id, from the entry to the exit. */
    public SequencedMap<String, Integer> portsByNode() {
        SequencedMap<String, Integer> ports = new LinkedHashMap<>();
        if (settings.stack().usesTcpPort()) {
            ports.put(node(), port());
        }
        hops.forEach(hop -> ports.put(hop.node(), hop.port()));
        return ports;
    }

    /** Whether the node with this id is its entry or one of its hops. */
    public boolean passes(String worker) {
        return node().equals(worker) || settings.chain().hops().contains(worker);
    }

    /** The certificate that the inbound presents, if it has one. */
    public Optional<StoredCertificate> certificate() {
        return tls.flatMap(InboundTls::certificate);
    }

    @Override
    public Stream<Claim> claims(Resource<?, ?> self, ResourceLookup others) {

        Claim.Owner owner = Claim.Owner.of(self);
        boolean sharesSites = settings.site().ownSite()
                || (port() == SharedPorts.TLS
                        && others.list(VpnKinds.INBOUND).stream()
                                .map(Resource::spec)
                                .anyMatch(other -> other.node().equals(node())
                                        && other.settings.site().ownSite()));
        List<Claim> claims = new ArrayList<>();
        if (settings.stack().usesTcpPort()) {
            claims.add(owner.port(node(), port(), sharesSites ? ClaimUse.SITE_INBOUND : ClaimUse.INBOUND));
        }
        if (settings.stack().usesUdpPort()) {
            claims.add(owner.udpPort(node(), port(), ClaimUse.INBOUND));
        }
        if (settings.site().ownSite()) {
            claims.add(owner.part("the sites behind").port(node(), SharedPorts.HTTP, ClaimUse.SITES));
        }
        hops.forEach(hop -> claims.add(owner.part("a hop of").port(hop.node(), hop.port(), ClaimUse.HOP)));
        if (settings.stack().security() == ProtocolStack.Security.REALITY
                && !settings.site().ownSite()) {
            HostPort site = settings.site().localPort() == 0
                    ? site()
                    : new HostPort("localhost", settings.site().localPort());
            masqueradeClaims(owner, node(), site, others).forEach(claims::add);
        }
        for (int i = 0; i < hops.size(); i++) {
            HostPort site = HostPort.parse("hopMasquerades", settings.hopMasquerade(i), SharedPorts.TLS);
            masqueradeClaims(owner, hops.get(i).node(), site, others).forEach(claims::add);
        }
        return claims.stream().map(claim -> claim.waiting(!settings.enabled()));
    }

    /**
     * Unauthenticated clients reach the masquerade site. So if the site is on a node, its port must not be one of
     * Covey's own.
     */
    private static Stream<Claim> masqueradeClaims(
            Claim.Owner owner, String worker, HostPort site, ResourceLookup others) {
        Stream<String> nodes = HostLiterals.isLoopback(site.host().toLowerCase(Locale.ROOT))
                ? Stream.of(worker)
                : others.list(CoreKinds.NODE).stream()
                        .filter(node ->
                                node.spec().hosts().stream().anyMatch(host -> HostLiterals.same(host, site.host())))
                        .map(Resource::id);
        return nodes.map(node -> owner.part("the masquerade site of").port(node, site.port(), ClaimUse.MASQUERADE));
    }
}
