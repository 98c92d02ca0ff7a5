package dev.covey.agent.vpn.driver;

import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.FieldChecks;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostPort;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.v1.InboundItem;
import dev.covey.wire.v1.LinkRelayItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The settings that a VPN driver needs to open an inbound. {@code toString} omits the key.
 *
 * @param protocol {@code vlessReality}, or {@code stack} for all others
 * @param site the site that it masquerades as; only Reality has one
 * @param sniffing see {@link EgressPolicy#needsSniffing}
 * @param privateKey Reality's in base64url, the certificate's in PEM, the server key of Shadowsocks 2022, or empty
 * @param shortIds Reality short ids, hexadecimal
 * @param egress not part of the {@link #fingerprint}: it changes without a new listener
 * @param localSite present if this machine serves the masquerade site
 * @param serverNames sorted; the masquerade host if none are given
 * @param certificate the chain in PEM; empty without TLS
 * @param placement where it listens, given the other inbounds on its port
 * @param importedUrls the server names on its port that belong to the imported subscription URLs that the node serves
 * @param options the listener uses those for XHTTP and Hysteria2
 */
public record InboundConfig(
        String id,
        String protocol,
        int port,
        Optional<HostPort> site,
        boolean sniffing,
        String privateKey,
        List<String> shortIds,
        EgressPolicy egress,
        Optional<LocalSite> localSite,
        ProtocolStack stack,
        List<String> serverNames,
        String certificate,
        ListenerPlacement placement,
        Optional<LinkRelayItem> importedUrls,
        ConnectionOptions options) {

    private static final int FINGERPRINT_LENGTH = 16;

    /** Creates settings with a masquerade site elsewhere. */
    public InboundConfig(
            String id,
            String protocol,
            int port,
            HostPort masquerade,
            boolean sniffing,
            String privateKey,
            List<String> shortIds,
            EgressPolicy egress) {
        this(id, protocol, port, masquerade, sniffing, privateKey, shortIds, egress, Optional.empty());
    }

    /** Creates settings for VLESS over TCP with Reality, on a port of its own. */
    public InboundConfig(
            String id,
            String protocol,
            int port,
            HostPort masquerade,
            boolean sniffing,
            String privateKey,
            List<String> shortIds,
            EgressPolicy egress,
            Optional<LocalSite> localSite) {
        this(
                id,
                protocol,
                port,
                Optional.of(masquerade),
                sniffing,
                privateKey,
                shortIds,
                egress,
                localSite,
                ProtocolStack.DEFAULT,
                List.of(),
                "",
                ListenerPlacement.ALONE,
                Optional.empty(),
                ConnectionOptions.DEFAULT);
    }

    public InboundConfig {
        serverNames = (serverNames.isEmpty() ? site.stream().map(HostPort::host) : serverNames.stream())
                .sorted()
                .toList();
        shortIds = List.copyOf(shortIds);
        FieldChecks.id("inbound", id);
        FieldChecks.port("port", port);
        switch (stack.security()) {
            case REALITY -> checkReality(privateKey, shortIds);
            case TLS -> FieldChecks.require(!certificate.isEmpty(), "certificate", "is not issued yet.");
            case NONE ->
                FieldChecks.require(
                        stack.keyBytes() == 0 || stack.acceptsKey(privateKey), "serverKey", "does not fit the cipher.");
        }
    }

    private static void checkReality(String privateKey, List<String> shortIds) {
        FieldChecks.require(privateKey.matches("[A-Za-z0-9_-]{43}"), "privateKey", "must be 32 bytes in base64url.");
        FieldChecks.range("shortIds", shortIds.size(), 1, 64);
        for (String each : shortIds) {
            FieldChecks.that(each.matches("([0-9a-f]{2}){0,8}"), "shortIds", "0-16 hex digits", each);
        }
    }

    /** Converts an assigned item; rejects an invalid one with a {@link dev.covey.model.Problem}. */
    public static InboundConfig of(InboundItem item) {
        ProtocolStack stack = EndpointItems.stack(item.getStack());
        EgressPolicy egress = EgressPolicy.of(item);
        return new InboundConfig(
                item.getId(),
                item.getProtocol(),
                item.getPort(),
                stack.security() == ProtocolStack.Security.REALITY
                        ? Optional.of(new HostPort(item.getMasqueradeHost(), item.getMasqueradePort()))
                        : Optional.empty(),
                egress.needsSniffing(),
                item.getPrivateKey(),
                item.getShortIdsList(),
                egress,
                LocalSite.at(item.getLocalPort(), item.getProxyProtocol()),
                stack,
                item.getServerNamesList(),
                item.getCertificate(),
                ListenerPlacement.ALONE,
                Optional.of(item.getImportedUrls()).filter(_ -> item.hasImportedUrls()),
                EndpointItems.options(item.getOptions()));
    }

    /** The masquerade site of an inbound with Reality. */
    public HostPort masquerade() {
        return site.orElseThrow();
    }

    /**
     * Whether requests for imported subscription URLs pass its Reality listener, which must then name their clients.
     */
    public boolean relaysImportedUrls() {
        return importedUrls.isPresent()
                && site.isPresent()
                && localSite.isEmpty()
                && placement.address().isEmpty();
    }

    /** Returns a copy that listens elsewhere. */
    public InboundConfig at(ListenerPlacement other) {
        return new InboundConfig(
                id,
                protocol,
                port,
                site,
                sniffing,
                privateKey,
                shortIds,
                egress,
                localSite,
                stack,
                serverNames,
                certificate,
                other,
                importedUrls,
                options);
    }

    /** Returns a short hash of all settings of the core's listener. */
    public String fingerprint() {
        // A listener behind another one need not be replaced for a new key or certificate.
        List<Object> handshake = placement.handshakes()
                ? List.of(site, localSite, privateKey, shortIds, serverNames, certificate)
                : List.of();
        List<Object> all = new ArrayList<>(List.of(stack, port, sniffing, placement, handshake));
        // A running core keeps this hash across upgrades. So later settings count only where they are used.
        all.addAll(options.xhttpForServer());
        if (!options.salamander().isEmpty()) {
            all.add(options.salamander());
        }
        if (relaysImportedUrls()) {
            all.add("xver");
        }
        return Sha256Digests.hex(Json.text(all)).substring(0, FINGERPRINT_LENGTH);
    }

    @Override
    public String toString() {
        return "Inbound[" + id + " " + stack.title() + " on " + port + "]";
    }
}
