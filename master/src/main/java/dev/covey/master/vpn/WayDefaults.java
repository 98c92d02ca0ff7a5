package dev.covey.master.vpn;

import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.Resource;
import dev.covey.model.WayIn;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Chooses the parts of a way that a request to create an inbound leaves out. */
record WayDefaults(
        Optional<WayIn.Protocol> protocol,
        Optional<WayIn.Transport> transport,
        Optional<String> masquerade,
        Optional<List<String>> serverNames) {

    static WayDefaults of(ObjectNode request) {
        return RequestBinder.readPart(request, WayDefaults.class);
    }

    WayIn.Security usualSecurity() {
        boolean hasSite = !masquerade.orElse("").isEmpty();
        boolean wantsTls = transport.filter(WayIn.Transport::upgrades).isPresent()
                || (!hasSite && !serverNames.orElse(List.of()).isEmpty());
        return switch (protocol.orElse(WayIn.Protocol.VLESS)) {
            case VLESS -> wantsTls ? WayIn.Security.TLS : WayIn.Security.REALITY;
            case TROJAN, VMESS -> WayIn.Security.TLS;
            case SHADOWSOCKS -> WayIn.Security.NONE;
        };
    }

    String usualCipher() {
        return protocol.equals(Optional.of(WayIn.Protocol.SHADOWSOCKS)) ? WayIn.CIPHERS.getFirst() : "";
    }

    /** A scanner cannot guess the path, because the cluster's id is random. */
    static String path(ObjectNode request, Resources resources) {
        String word = Sha256Digests.hex(resources.ownCluster().map(Resource::id).orElse("") + request.path("name"))
                .substring(0, 12);
        return switch (of(request).transport().orElse(WayIn.Transport.TCP)) {
            case TCP -> "";
            case GRPC -> word;
            case XHTTP, WS, HTTPUPGRADE -> "/" + word;
        };
    }
}
