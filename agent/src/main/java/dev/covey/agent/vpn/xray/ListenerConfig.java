package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.agent.vpn.driver.ListenerPlacement;
import dev.covey.agent.vpn.driver.LocalSite;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.wire.XrayOutbound;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Writes the core's settings for the listener of an inbound. */
final class ListenerConfig {

    /** "::" takes IPv4 too, but cannot be bound where IPv6 is switched off. */
    static final String ANY_ADDRESS = Files.exists(Path.of("/proc/net/if_inet6")) ? "::" : "0.0.0.0";

    /** An unauthenticated client's connection is fast enough for one page, then too slow to be a useful relay. */
    private static final Map<String, Integer> FALLBACK_LIMIT = Map.of("afterBytes", 128 << 10, "bytesPerSec", 32 << 10);

    /**
     * The core believes X-Forwarded-For unless it is told to require another header, and a client that chose its own
     * address would escape its address limit. No request can have a header of this name.
     */
    private static final List<String> NEVER_TRUSTED = List.of("never:trusted");

    private ListenerConfig() {}

    /**
     * Returns the listener without its users.
     *
     * @param target where Reality reaches its site
     * @param vacant see {@link VacantAccounts#FIRST}
     */
    static Map<String, Object> of(InboundConfig inbound, String target, String vacant) {
        Map<String, Object> listener = listener(inbound, inbound.stack(), target);
        listener.put("tag", CoreTag.of(inbound).toString());
        if (inbound.stack().protocol() == ProtocolStack.Protocol.SHADOWSOCKS) {
            listener.put("settings", shadowsocks(inbound, vacant));
        }
        // Sniffing delays protocols in which the server sends first.
        listener.put(
                "sniffing",
                Map.of(
                        "enabled",
                        inbound.sniffing(),
                        "destOverride",
                        List.of("http", "tls", "quic"),
                        "routeOnly",
                        true));
        return listener;
    }

    /** Returns a listener without a tag that makes the inbound's handshake and forwards all connections. */
    static Map<String, Object> front(InboundConfig inbound, String target) {
        return listener(inbound, ProtocolStack.DEFAULT, target);
    }

    private static Map<String, Object> listener(InboundConfig inbound, ProtocolStack stack, String target) {
        ListenerPlacement place = inbound.placement();
        ProtocolStack.Security security = place.handshakes() ? inbound.stack().security() : ProtocolStack.Security.NONE;
        ObjectNode stream = XrayOutbound.transport(stack, "").put("security", EnumNames.of(security));
        stream.set(
                "sockopt",
                Json.tree(Map.of(
                        "acceptProxyProtocol", !place.address().isEmpty(), "trustedXForwardedFor", NEVER_TRUSTED)));
        if (stack.transport() == ProtocolStack.Transport.XHTTP) {
            stream.withObjectProperty("xhttpSettings")
                    .setAll(XrayOutbound.xhttp(inbound.options().xhttpForServer()));
        }
        XrayOutbound.addSalamander(stream, inbound.options());
        switch (security) {
            case REALITY -> stream.set("realitySettings", Json.tree(reality(inbound, target)));
            case TLS -> stream.set("tlsSettings", Json.tree(tls(inbound, stack)));
            case NONE -> {}
        }
        List<?> fallbacks = new TreeMap<>(place.fallbacks())
                .entrySet().stream()
                        .map(each -> Map.of(
                                "path", each.getKey(), "dest", each.getValue() + ":" + inbound.port(), "xver", 2))
                        .toList();
        return new TreeMap<>(Map.of(
                "listen",
                place.address().isEmpty() ? ANY_ADDRESS : place.address(),
                "port",
                inbound.port(),
                "protocol",
                XrayOutbound.protocol(stack),
                "settings",
                Map.of("decryption", "none", "clients", List.of(), "fallbacks", fallbacks),
                "streamSettings",
                stream));
    }

    private static Map<String, Object> shadowsocks(InboundConfig inbound, String vacant) {
        ProtocolStack stack = inbound.stack();
        List<?> clients = stack.legacy()
                ? List.of()
                : List.of(Map.of(
                        "email",
                        Long.toString(VacantAccounts.FIRST),
                        "password",
                        stack.account(vacant).secret()));
        return Map.of(
                "network", "tcp,udp", "method", stack.cipher(), "password", inbound.privateKey(), "clients", clients);
    }

    private static Map<String, Object> tls(InboundConfig inbound, ProtocolStack stack) {
        Map<String, Object> certificate = Map.of(
                "certificate",
                inbound.certificate().lines().toList(),
                "key",
                inbound.privateKey().lines().toList());
        return Map.of(
                "certificates", List.of(certificate), "alpn", stack.transport().alpn());
    }

    private static Map<String, Object> reality(InboundConfig inbound, String target) {
        // A client that knows only an address sends no server name (RFC 6066), or the address.
        List<String> names = inbound.serverNames().stream()
                .flatMap(name -> HostLiterals.isAddress(name) ? Stream.of("", name) : Stream.of(name))
                .toList();
        Map<String, Object> settings = new TreeMap<>(Map.of(
                "target",
                target,
                "serverNames",
                names,
                "privateKey",
                inbound.privateKey(),
                "shortIds",
                inbound.shortIds()));
        if (inbound.localSite().isEmpty()) {
            settings.put("limitFallbackUpload", FALLBACK_LIMIT);
            settings.put("limitFallbackDownload", FALLBACK_LIMIT);
        }
        if (inbound.relaysImportedUrls()
                || inbound.localSite().filter(LocalSite::proxyProtocol).isPresent()) {
            settings.put("xver", 2);
        }
        return settings;
    }
}
