package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Chooses defaults for the protocol, transport and security layer when a request to create an inbound omits them. */
public record ProtocolDefaults(
        Optional<ProtocolStack.Protocol> protocol,
        Optional<ProtocolStack.Transport> transport,
        Optional<String> masquerade,
        Optional<List<String>> serverNames) {

    static ProtocolDefaults of(ObjectNode request) {
        return RequestBinder.readPart(request, ProtocolDefaults.class);
    }

    ProtocolStack.Security usualSecurity() {
        boolean hasSite = !masquerade.orElse("").isEmpty()
                || serverNames.orElse(List.of()).isEmpty();
        return security(
                protocol.orElse(ProtocolStack.Protocol.VLESS), transport.orElse(ProtocolStack.Transport.TCP), hasSite);
    }

    public static ProtocolStack.Security security(
            ProtocolStack.Protocol protocol, ProtocolStack.Transport transport, boolean hasSite) {
        return switch (protocol) {
            case VLESS ->
                hasSite && !transport.upgrades() ? ProtocolStack.Security.REALITY : ProtocolStack.Security.TLS;
            case TROJAN, VMESS, HYSTERIA2 -> ProtocolStack.Security.TLS;
            case SHADOWSOCKS -> ProtocolStack.Security.NONE;
        };
    }

    ProtocolStack.Transport usualTransport() {
        return transport(protocol.orElse(ProtocolStack.Protocol.VLESS));
    }

    /** Returns the transport of a protocol for which the request names none. */
    public static ProtocolStack.Transport transport(ProtocolStack.Protocol protocol) {
        return protocol == ProtocolStack.Protocol.HYSTERIA2
                ? ProtocolStack.Transport.QUIC
                : ProtocolStack.Transport.TCP;
    }

    String usualCipher() {
        return protocol.map(ProtocolDefaults::cipher).orElse("");
    }

    public static String cipher(ProtocolStack.Protocol protocol) {
        return protocol == ProtocolStack.Protocol.SHADOWSOCKS ? ProtocolStack.CIPHERS.getFirst() : "";
    }

    /** A scanner cannot guess the path, because the cluster's id is random. */
    public static String path(ObjectNode request, Resources resources) {
        return path(
                of(request).transport().orElse(ProtocolStack.Transport.TCP),
                resources.ownCluster().map(Resource::id).orElse("") + request.path("name"));
    }

    public static String path(ProtocolStack.Transport transport, String seed) {
        String word = Sha256Digests.hex(seed).substring(0, 12);
        return switch (transport) {
            case TCP, QUIC -> "";
            case GRPC -> word;
            case XHTTP, WS, HTTPUPGRADE -> "/" + word;
        };
    }
}
