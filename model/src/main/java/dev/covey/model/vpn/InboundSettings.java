package dev.covey.model.vpn;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.claims.SharedPorts;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.net.HostPort;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * What an administrator decides about an inbound. In JSON the fields of its parts stand side by side, so that each has
 * one name in the API, on the command line and in a manifest.
 *
 * @param node Its worker.
 * @param route Its route; empty for none.
 * @param port The port that it listens on. A new inbound gets the first free port from 8446. Inbounds can share one.
 * @param advertise Addresses of a CDN or relay that apps get instead of the worker's, with optional ?sni=NAME,
 *     host=NAME and security=tls as in a URL. Further parameters, such as displayName or fingerprint, override those
 *     settings for one address.
 * @param enabled Whether its worker runs it.
 * @param split What apps send through it: all, all except the split list, or only that. By default its route decides.
 * @param splitList The split list for the modes except and only; empty for none.
 * @param fallback Whether users get it in addition to their usual inbound of the route.
 * @param idleTimeoutSeconds A silent connection is closed within this time, and not before half of it.
 * @param connectionLogSeconds How long its worker remembers which user reached which address, up to 7 days; 0 for no
 *     log.
 */
@Copyable
public record InboundSettings(
        @Setting(fixed = true, refersTo = NodeSpec.class) String node,

        @Setting(byDefault = "\"\"", refersTo = RouteSpec.class)
        String route,

        @Setting(computed = true, min = 1, max = 65535) int port,
        @FlattenedFields ProtocolStack stack,
        @FlattenedFields InboundSite site,
        @FlattenedFields InboundTlsSettings tls,
        @FlattenedFields InboundChain chain,
        @FlattenedFields InboundBlocking blocking,
        @FlattenedFields ConnectionOptions connection,
        @FlattenedFields InboundListing listing,
        @Setting(byDefault = "[]", label = "HOST[:PORT]") List<String> advertise,
        @Setting(byDefault = "true") boolean enabled,
        @Setting(byDefault = "\"default\"") SplitMode split,

        @Setting(byDefault = "\"\"", refersTo = SplitListSpec.class)
        String splitList,

        @Setting(byDefault = "false") boolean fallback,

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

        @FlattenedFields InboundKeyInput keys)
        implements InboundSettingsBuilder.With {

    /** The longest retention of a connection log. */
    public static final int MAX_LOG_SECONDS = 7 * 86_400;

    /** Returns the default settings: VLESS with Reality, and a masquerade site on the internet. */
    public static InboundSettings of(String node, String route, int port, String masquerade) {
        return new InboundSettings(
                node,
                route,
                port,
                ProtocolStack.DEFAULT,
                new InboundSite(masquerade, false, 0, false),
                new InboundTlsSettings(List.of(), false, ""),
                new InboundChain(List.of(), List.of(), 0),
                new InboundBlocking(false, false, List.of(), List.of(), List.of()),
                ConnectionOptions.DEFAULT,
                InboundListing.DEFAULT,
                List.of(),
                true,
                SplitMode.DEFAULT,
                "",
                false,
                IdleTimeouts.DEFAULT,
                0,
                InboundKeyInput.NONE);
    }

    public InboundSettings {
        FieldChecks.port("port", port);
        split.checkList(splitList);
        advertise = List.copyOf(advertise);
        checkNames(stack.security(), site.masquerade(), tls.serverNames());
        advertise.forEach(text -> FieldChecks.parses(() -> AdvertisedAddress.parse(text, 443)));
        List<String> advertised = advertise;
        FieldChecks.asOne(
                () -> checkAdvertised(advertised, stack, acceptedNames(tls.serverNames(), site.masquerade())));
        FieldChecks.asOne(() -> checkOptions(advertised, stack, connection, listing));

        boolean reality = stack.security() == ProtocolStack.Security.REALITY;
        boolean hasRealityKeys = keys.privateKey().isPresent()
                || !keys.shortIds().orElse(List.of()).isEmpty();
        FieldChecks.require(
                reality || !(site.isLocal() || hasRealityKeys),
                "security",
                "must be reality for an own site, a local port, a private key or short ids.");
        FieldChecks.require(
                stack.security() == ProtocolStack.Security.TLS
                        || !(tls.selfSigned()
                                || keys.certificate().isPresent()
                                || !tls.acmeDirectory().isEmpty()),
                "security",
                "must be tls for a certificate.");
        FieldChecks.require(
                keys.serverKey().map(String::strip).map(stack::acceptsKey).orElse(true),
                "serverKey",
                "must be base64 of 16 bytes for 2022-blake3-aes-128-gcm, or of 32 for 2022-blake3-aes-256-gcm.");
        FieldChecks.require(
                enabled || !site.ownSite(), "enabled", "cannot be off while it passes visitors on to sites.");
        FieldChecks.require(site.localPort() != port, "localPort", "cannot be the inbound's own port.");
        FieldChecks.require(
                !site.ownSite() || port == SharedPorts.TLS, "port", "must be 443 to share it with an own site.");
        chain.checkFits(node, reality && !site.isLocal());
        IdleTimeouts.check(idleTimeoutSeconds);
        FieldChecks.require(
                connectionLogSeconds == 0 || (connectionLogSeconds >= 60 && connectionLogSeconds <= MAX_LOG_SECONDS),
                "connectionLogSeconds",
                "must be from 1 minute to 7 days, or 0 for no log.");
    }

    private static void checkNames(ProtocolStack.Security security, String masquerade, List<String> names) {

        if (security == ProtocolStack.Security.REALITY) {
            FieldChecks.require(!masquerade.isEmpty(), "masquerade", "is required.");
            FieldChecks.parses(() -> HostPort.parse("masquerade", masquerade, 443));
        } else {
            boolean tls = security == ProtocolStack.Security.TLS;
            FieldChecks.require(masquerade.isEmpty(), "masquerade", "is only for Reality.");
            FieldChecks.require(
                    names.isEmpty() != tls, "serverNames", tls ? "is required for TLS." : "needs TLS or Reality.");
        }
    }

    private static void checkAdvertised(List<String> addresses, ProtocolStack stack, List<String> names) {
        FieldChecks.maxCount("advertise", addresses.size(), 32);
        boolean reality = stack.security() == ProtocolStack.Security.REALITY;
        for (String text : addresses) {
            AdvertisedAddress address = AdvertisedAddress.parse(text, 443);
            FieldChecks.require(
                    !address.tls() || !(reality || stack.usesUdpPort()),
                    "advertise",
                    "cannot add TLS to Reality, Shadowsocks or Hysteria2.");
            FieldChecks.require(
                    !reality || address.serverName().isEmpty() || names.contains(address.serverName()),
                    "advertise",
                    "has an sni that is not among the server names, so Reality would refuse it.");
        }
    }

    private static void checkOptions(
            List<String> addresses, ProtocolStack stack, ConnectionOptions options, InboundListing listing) {
        if (addresses.isEmpty()) {
            options.checkFits(stack);
            FieldChecks.require(
                    !options.usesQuic() || !stack.usesTcpPort(),
                    "alpn",
                    "can be h3 alone only for the advertised address of a CDN.");
        }
        for (String text : addresses) {
            AdvertisedAddress address = AdvertisedAddress.parse(text, 443);
            address.applyTo(options).checkFits(address.applyTo(stack));
            var _ = address.applyTo(listing);
        }
    }

    /** Parses {@link #advertise}. */
    public List<AdvertisedAddress> advertised() {
        return advertise.stream()
                .map(text -> AdvertisedAddress.parse(text, port))
                .toList();
    }

    /** Returns the masquerade site of the hop at this index of {@link InboundChain#hops}. */
    String hopMasquerade(int index) {
        List<String> sites = chain.hopMasquerades();
        return sites.isEmpty() ? site.masquerade() : sites.get(Math.min(index, sites.size() - 1));
    }

    /** The server names that it answers to; none without TLS or Reality. */
    public List<String> acceptedNames() {
        return acceptedNames(tls.serverNames(), site.masquerade());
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
                && stack.security() == other.stack.security()
                && Set.copyOf(acceptedNames()).equals(Set.copyOf(other.acceptedNames()));
    }

    /** Returns a copy without the write-only fields. */
    public InboundSettings withoutKeys() {
        return inRoute(route);
    }

    /** Returns a copy in the given route, or in none if that is empty, without the write-only fields. */
    InboundSettings inRoute(String other) {
        return with().route(other).keys(InboundKeyInput.NONE).build();
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "inbound on port %d of node %s".formatted(port, node);
    }
}
