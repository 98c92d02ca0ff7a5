package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.AdvertisedAddress;
import dev.covey.model.net.CidrBlock;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What an administrator decides about an inbound.
 *
 * @param node Its worker.
 * @param route Its route; empty for none.
 * @param port The TCP port that it listens on. A new inbound gets the first free port from 8446. Inbounds can share
 *     one.
 * @param masquerade HOST[:PORT] of the TLS 1.3 site that it looks like. Reality needs one.
 * @param blockTorrents Whether it blocks BitTorrent.
 * @param allowedNetworks Private address ranges (CIDR) that every user of this inbound can reach.
 * @param ownSite Whether the masquerade is a domain of this cluster. The inbound then shares port 443 with all sites.
 * @param localPort The port at 127.0.0.1 of a web server on its worker that serves the masquerade site; 0 for none.
 * @param proxyProtocol Whether the web server at the local port gets each visitor's address in a PROXY header.
 * @param protocol Its protocol. VMess is legacy.
 * @param transport What carries the protocol; ws is WebSocket.
 * @param security Its encryption. The default is none for Shadowsocks, reality for VLESS where possible, otherwise tls.
 * @param path The HTTP path, or the name of the gRPC service. The default is hard to guess.
 * @param cipher The cipher of Shadowsocks. The default is 2022-blake3-aes-128-gcm; those without 2022 are legacy.
 * @param serverNames The names that apps may ask for; they are given the first. TLS needs one. Reality defaults to the
 *     masquerade site.
 * @param advertise Addresses of a CDN or relay that apps get instead of the worker's, with optional ?sni=NAME,
 *     host=NAME and security=tls as in a URL.
 * @param enabled Whether its worker runs it.
 * @param split What apps send through it: all, all except the split list, or only that. By default its route decides.
 * @param splitList The split list for the modes except and only; empty for none.
 * @param fallback Whether users get it in addition to their usual inbound of the route.
 * @param selfSigned Whether Covey signs its certificate itself, instead of ordering one by ACME.
 * @param acmeDirectory The ACME directory to order from, which accepts its terms. Defaults to that of the masters, or
 *     to Let's Encrypt.
 * @param hops Up to four more workers that traffic passes, in order. It leaves at the last.
 * @param hopMasquerades The sites that the hops look like: one for all, or one for each. Defaults to the masquerade.
 * @param hopPort The TCP port on which hops listen; 0 lets each take a free one.
 * @param allowSmtp Whether users can reach TCP port 25. Hosters close servers that send spam.
 * @param blockedPorts Ports and ranges, such as 6881-6889, that users cannot reach over TCP or UDP.
 * @param blockedDomains Domains that users cannot reach, with their subdomains.
 * @param idleTimeoutSeconds A silent connection is closed within this time, and not before half of it.
 * @param connectionLogSeconds How long its worker remembers which user reached which address, up to 7 days; 0 for no
 *     log.
 * @param certificate Your own certificate chain, in PEM.
 * @param key The key of your own certificate, in PEM.
 * @param privateKey An existing Reality key, in base64url.
 * @param shortIds Existing Reality short ids, each 0-16 hexadecimal digits.
 * @param serverKey An existing server key of Shadowsocks 2022, in base64.
 */
@Copyable
public record InboundSettings(
        @Setting(fixed = true, refersTo = NodeSpec.class) String node,

        @Setting(byDefault = "\"\"", refersTo = RouteSpec.class)
        String route,

        @Setting(computed = true, min = 1, max = 65535) int port,

        @Setting(byDefault = "\"\"", label = "HOST[:PORT]") @Destination
        String masquerade,

        @Setting(byDefault = "false") boolean blockTorrents,

        @Setting(byDefault = "[]", option = "--allow-network", label = "CIDR")
        List<String> allowedNetworks,

        @Setting(byDefault = "false") boolean ownSite,
        @Setting(byDefault = "0", min = 0, max = 65535) int localPort,
        @Setting(byDefault = "false") boolean proxyProtocol,
        @Setting(fixed = true, byDefault = "\"vless\"") ProtocolStack.Protocol protocol,
        @Setting(fixed = true, byDefault = "\"tcp\"") ProtocolStack.Transport transport,

        @Setting(fixed = true, computed = true, byDefault = "\"reality\"")
        ProtocolStack.Security security,

        @Setting(computed = true, byDefault = "\"\"") String path,

        @Setting(fixed = true, computed = true, byDefault = "\"\"")
        String cipher,

        @Setting(byDefault = "[]", option = "--server-name", label = "HOST")
        List<String> serverNames,

        @Setting(byDefault = "[]", label = "HOST[:PORT]") List<String> advertise,
        @Setting(byDefault = "true") boolean enabled,
        @Setting(byDefault = "\"default\"") SplitMode split,

        @Setting(byDefault = "\"\"", refersTo = SplitListSpec.class)
        String splitList,

        @Setting(byDefault = "false") boolean fallback,
        @Setting(byDefault = "false") boolean selfSigned,

        @Setting(byDefault = "\"\"", label = "URL") @Destination
        String acmeDirectory,

        @Setting(byDefault = "[]", option = "--hop", refersTo = NodeSpec.class)
        List<String> hops,

        @Setting(byDefault = "[]", option = "--hop-masquerade", label = "HOST[:PORT]") @Destination
        List<String> hopMasquerades,

        @Setting(byDefault = "0", min = 0, max = 65535) int hopPort,
        @Setting(byDefault = "false") boolean allowSmtp,

        @Setting(byDefault = "[]", option = "--block-port", label = "PORTS")
        List<String> blockedPorts,

        @Setting(byDefault = "[]", option = "--block-domain", label = "HOST")
        List<String> blockedDomains,

        @Setting(
                byDefault = "" + IdleTimeouts.DEFAULT,
                min = IdleTimeouts.MIN,
                max = IdleTimeouts.MAX,
                option = "--idle-timeout",
                format = ValueFormat.SECONDS)
        int idleTimeoutSeconds,

        @Setting(
                byDefault = "0",
                min = 0,
                max = MAX_LOG_SECONDS,
                option = "--connection-log",
                format = ValueFormat.SECONDS)
        int connectionLogSeconds,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> certificate,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> key,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> privateKey,

        @Setting(writeOnly = true, option = "--short-id", label = "HEX")
        Optional<List<String>> shortIds,

        @Setting(writeOnly = true, format = ValueFormat.FILE)
        Optional<String> serverKey)
        implements InboundSettingsBuilder.With {

    /** The longest retention of a connection log. */
    public static final int MAX_LOG_SECONDS = 7 * 86_400;

    /** Returns the default settings: VLESS with Reality, and a masquerade site on the internet. */
    public static InboundSettings of(String node, String route, int port, String masquerade) {
        return new InboundSettings(
                node,
                route,
                port,
                masquerade,
                false,
                List.of(),
                false,
                0,
                false,
                ProtocolStack.Protocol.VLESS,
                ProtocolStack.Transport.TCP,
                ProtocolStack.Security.REALITY,
                "",
                "",
                List.of(),
                List.of(),
                true,
                SplitMode.DEFAULT,
                "",
                false,
                false,
                "",
                List.of(),
                List.of(),
                0,
                false,
                List.of(),
                List.of(),
                IdleTimeouts.DEFAULT,
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    public InboundSettings {
        FieldChecks.port("port", port);
        split.checkList(splitList);
        ProtocolStack stack = new ProtocolStack(protocol, transport, security, path, cipher);
        serverNames = serverNames.stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        advertise = List.copyOf(advertise);
        checkNames(security, masquerade, serverNames);
        checkAdvertised(advertise, stack, acceptedNames(serverNames, masquerade));
        boolean reality = security == ProtocolStack.Security.REALITY;
        FieldChecks.require(
                reality
                        || !(ownSite
                                || localPort != 0
                                || privateKey.isPresent()
                                || shortIds.filter(ids -> !ids.isEmpty()).isPresent()),
                "security",
                "must be reality for an own site, a local port, a private key or short ids.");
        FieldChecks.require(
                security == ProtocolStack.Security.TLS
                        || !(selfSigned || certificate.isPresent() || !acmeDirectory.isEmpty()),
                "security",
                "must be tls for a certificate.");
        FieldChecks.require(
                certificate.isPresent() == key.isPresent(), "key", "and the certificate must be given together.");
        FieldChecks.require(
                acmeDirectory.matches("|(https|acme)://[!-~]{2,240}"), "acmeDirectory", "must be an https URL.");
        FieldChecks.require(
                serverKey.map(String::strip).map(stack::acceptsKey).orElse(true),
                "serverKey",
                "must be base64 of 16 bytes for 2022-blake3-aes-128-gcm, or of 32 for 2022-blake3-aes-256-gcm.");
        FieldChecks.require(enabled || !ownSite, "enabled", "cannot be off while it passes visitors on to sites.");
        FieldChecks.range("localPort", localPort, 0, 65535);
        FieldChecks.require(localPort != port, "localPort", "cannot be the inbound's own port.");
        FieldChecks.require(!ownSite || localPort == 0, "localPort", "cannot be combined with an own site.");
        FieldChecks.require(!ownSite || port == SharedPorts.TLS, "port", "must be 443 to share it with an own site.");
        FieldChecks.require(!proxyProtocol || localPort != 0, "proxyProtocol", "needs a local port.");
        allowedNetworks = List.copyOf(allowedNetworks);
        CidrBlock.checkAllowList("allowedNetworks", allowedNetworks);
        hops = List.copyOf(hops);
        hopMasquerades = List.copyOf(hopMasquerades);
        checkHops(node, hops, hopMasquerades, reality && !ownSite && localPort == 0);
        FieldChecks.range("hopPort", hopPort, 0, 65535);
        TrafficBlocklist blocked = new TrafficBlocklist(!allowSmtp, blockTorrents, blockedPorts, blockedDomains);
        blockedPorts = blocked.ports();
        blockedDomains = blocked.domains();
        IdleTimeouts.check(idleTimeoutSeconds);
        FieldChecks.require(
                connectionLogSeconds == 0 || (connectionLogSeconds >= 60 && connectionLogSeconds <= MAX_LOG_SECONDS),
                "connectionLogSeconds",
                "must be from 1 minute to 7 days, or 0 for no log.");
    }

    private static void checkNames(ProtocolStack.Security security, String masquerade, List<String> names) {
        FieldChecks.maxCount("serverNames", names.size(), 64);
        names.forEach(name -> FieldChecks.host("serverNames", name));
        if (security == ProtocolStack.Security.REALITY) {
            FieldChecks.require(!masquerade.isEmpty(), "masquerade", "is required.");
            HostPort.parse("masquerade", masquerade, 443);
        } else {
            boolean tls = security == ProtocolStack.Security.TLS;
            FieldChecks.require(masquerade.isEmpty(), "masquerade", "is only for Reality.");
            FieldChecks.require(
                    names.isEmpty() != tls, "serverNames", tls ? "is required for TLS." : "needs TLS or Reality.");
        }
    }

    private static void checkHops(String entry, List<String> hops, List<String> sites, boolean hasPublicSite) {
        FieldChecks.maxCount("hops", hops.size(), InboundHop.MAX);
        FieldChecks.maxCount("hopMasquerades", sites.size(), InboundHop.MAX);
        sites.forEach(site -> HostPort.parse("hopMasquerades", site, 443));
        if (hops.isEmpty()) {
            return;
        }
        FieldChecks.require(
                !hops.contains(entry), "hops", "cannot name the inbound's own worker, which is the first hop already.");
        FieldChecks.require(Set.copyOf(hops).size() == hops.size(), "hops", "cannot name a worker twice.");
        FieldChecks.require(
                hasPublicSite || !sites.isEmpty(),
                "hopMasquerades",
                "is required, because the inbound has no masquerade site on the internet for its hops to use.");
        FieldChecks.require(
                sites.size() <= 1 || sites.size() == hops.size(),
                "hopMasquerades",
                "must name one site for all hops, or one for each.");
    }

    private static void checkAdvertised(List<String> addresses, ProtocolStack stack, List<String> names) {
        FieldChecks.maxCount("advertise", addresses.size(), 32);
        boolean reality = stack.security() == ProtocolStack.Security.REALITY;
        for (String text : addresses) {
            AdvertisedAddress address = AdvertisedAddress.parse(text, 443);
            FieldChecks.require(
                    !address.tls() || !(reality || stack.usesUdpPort()),
                    "advertise",
                    "cannot add TLS to Reality or Shadowsocks.");
            FieldChecks.require(
                    !reality || address.serverName().isEmpty() || names.contains(address.serverName()),
                    "advertise",
                    "has an sni that is not among the server names, so Reality would refuse it.");
        }
    }

    /** Returns the masquerade site of the hop at this index of {@link #hops}. */
    String hopMasquerade(int index) {
        return hopMasquerades.isEmpty() ? masquerade : hopMasquerades.get(Math.min(index, hopMasquerades.size() - 1));
    }

    /** How apps talk to it. */
    public ProtocolStack stack() {
        return new ProtocolStack(protocol, transport, security, path, cipher);
    }

    /** The server names that it answers to; none without TLS or Reality. */
    public List<String> acceptedNames() {
        return acceptedNames(serverNames, masquerade);
    }

    private static List<String> acceptedNames(List<String> given, String masquerade) {
        return given.isEmpty() && !masquerade.isEmpty()
                ? List.of(HostPort.parse("masquerade", masquerade, 443).host().toLowerCase(Locale.ROOT))
                : given;
    }

    /** Whether one handshake serves both inbounds, so that they need the same key or certificate. */
    public boolean sharesHandshake(InboundSettings other) {
        return node.equals(other.node)
                && port == other.port
                && security == other.security
                && Set.copyOf(acceptedNames()).equals(Set.copyOf(other.acceptedNames()));
    }

    /** Returns a copy without the write-only fields. */
    public InboundSettings withoutKeys() {
        return inRoute(route);
    }

    /** Returns a copy in the given route, or in none if that is empty, without the write-only fields. */
    InboundSettings inRoute(String other) {
        return with().route(other)
                .certificate(Optional.empty())
                .key(Optional.empty())
                .privateKey(Optional.empty())
                .shortIds(Optional.empty())
                .serverKey(Optional.empty())
                .build();
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "inbound on port %d of node %s".formatted(port, node);
    }
}
