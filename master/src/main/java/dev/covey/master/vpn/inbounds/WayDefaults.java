package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.Resource;
import dev.covey.model.vpn.WayIn;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Chooses the parts of a way that a request to create an inbound leaves out. */
public record WayDefaults(
        Optional<WayIn.Protocol> protocol,
        Optional<WayIn.Transport> transport,
        Optional<String> masquerade,
        Optional<List<String>> serverNames) {

    static WayDefaults of(ObjectNode request) {
        return RequestBinder.readPart(request, WayDefaults.class);
    }

    WayIn.Security usualSecurity() {
        boolean hasSite = !masquerade.orElse("").isEmpty()
                || serverNames.orElse(List.of()).isEmpty();
        return security(protocol.orElse(WayIn.Protocol.VLESS), transport.orElse(WayIn.Transport.TCP), hasSite);
    }

    public static WayIn.Security security(WayIn.Protocol protocol, WayIn.Transport transport, boolean hasSite) {
        return switch (protocol) {
            case VLESS -> hasSite && !transport.upgrades() ? WayIn.Security.REALITY : WayIn.Security.TLS;
            case TROJAN, VMESS -> WayIn.Security.TLS;
            case SHADOWSOCKS -> WayIn.Security.NONE;
        };
    }

    String usualCipher() {
        return protocol.map(WayDefaults::cipher).orElse("");
    }

    public static String cipher(WayIn.Protocol protocol) {
        return protocol == WayIn.Protocol.SHADOWSOCKS ? WayIn.CIPHERS.getFirst() : "";
    }

    /** A scanner cannot guess the path, because the cluster's id is random. */
    public static String path(ObjectNode request, Resources resources) {
        return path(
                of(request).transport().orElse(WayIn.Transport.TCP),
                resources.ownCluster().map(Resource::id).orElse("") + request.path("name"));
    }

    public static String path(WayIn.Transport transport, String seed) {
        String word = Sha256Digests.hex(seed).substring(0, 12);
        return switch (transport) {
            case TCP -> "";
            case GRPC -> word;
            case XHTTP, WS, HTTPUPGRADE -> "/" + word;
        };
    }
}
