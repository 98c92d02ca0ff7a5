package dev.covey.agent.vpn.driver;

import dev.covey.agent.vpn.egress.EgressPolicy;
import dev.covey.model.FieldChecks;
import dev.covey.model.HostPort;
import dev.covey.pki.Sha256Digests;
import dev.covey.wire.v1.InboundItem;
import java.util.List;
import java.util.Optional;

/**
 * The settings that a VPN driver needs to open an inbound. {@code toString} omits the key.
 *
 * @param protocol such as {@code vlessReality}
 * @param masquerade the site that it masquerades as
 * @param privateKey X25519, base64url without padding
 * @param shortIds Reality short ids, hexadecimal
 * @param egress not part of the {@link #fingerprint}: it changes without a new listener
 * @param localSite present if this machine serves the masquerade site
 */
public record InboundConfig(
        String id,
        String protocol,
        int port,
        HostPort masquerade,
        boolean blockTorrents,
        String privateKey,
        List<String> shortIds,
        EgressPolicy egress,
        Optional<LocalSite> localSite) {

    private static final int FINGERPRINT_LENGTH = 16;

    /** Creates settings with a masquerade site elsewhere. */
    public InboundConfig(
            String id,
            String protocol,
            int port,
            HostPort masquerade,
            boolean blockTorrents,
            String privateKey,
            List<String> shortIds,
            EgressPolicy egress) {
        this(id, protocol, port, masquerade, blockTorrents, privateKey, shortIds, egress, Optional.empty());
    }

    public InboundConfig {
        shortIds = List.copyOf(shortIds);
        FieldChecks.id("inbound", id);
        FieldChecks.port("port", port);
        FieldChecks.require(privateKey.matches("[A-Za-z0-9_-]{43}"), "privateKey", "must be 32 bytes in base64url.");
        FieldChecks.range("shortIds", shortIds.size(), 1, 64);
        for (String each : shortIds) {
            FieldChecks.that(each.matches("([0-9a-f]{2}){1,8}"), "shortIds", "2-16 hex digits", each);
        }
    }

    /** Converts an assigned item; rejects an invalid one with a {@link dev.covey.model.Problem}. */
    public static InboundConfig of(InboundItem item) {
        return new InboundConfig(
                item.getId(),
                item.getProtocol(),
                item.getPort(),
                new HostPort(item.getMasqueradeHost(), item.getMasqueradePort()),
                item.getBlockTorrents(),
                item.getPrivateKey(),
                item.getShortIdsList(),
                EgressPolicy.of(item.getEgress()),
                LocalSite.at(item.getLocalPort(), item.getProxyProtocol()));
    }

    /** Returns a short hash of all settings of the core's listener. */
    public String fingerprint() {
        String all = String.join(
                " ",
                protocol,
                Integer.toString(port),
                masquerade + localSite.map(LocalSite::toString).orElse(""),
                Boolean.toString(blockTorrents),
                privateKey,
                String.join(",", shortIds));
        return Sha256Digests.hex(all).substring(0, FINGERPRINT_LENGTH);
    }

    @Override
    public String toString() {
        return "Inbound[" + id + " " + protocol + " on " + port + " as " + masquerade + "]";
    }
}
