package dev.covey.wire;

import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.ConnectionOptions;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.model.vpn.XhttpSetting;
import dev.covey.pki.x509.PemCodec;
import dev.covey.pki.x509.X509Fingerprint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the outbound with which Xray connects to an inbound. Users' profiles and workers' probes use the same
 * outbound.
 */
public final class XrayOutbound {

    private XrayOutbound() {}

    /** Returns the outbound, without a tag. */
    public static ObjectNode of(InboundEndpoint to, VpnAccount account) {
        ObjectNode outbound = Json.object().put("protocol", protocol(to.stack()));
        ObjectNode settings = outbound.putObject("settings");
        switch (to.stack().protocol()) {
            case VLESS -> user(settings, to, account).put("encryption", "none").put("flow", account.flow());
            case VMESS -> user(settings, to, account).put("security", "auto");
            case HYSTERIA2 ->
                settings.put("version", 2).put("address", to.host()).put("port", to.port());
            case TROJAN -> server(settings, "servers", to).put("password", account.secret());
            case SHADOWSOCKS ->
                server(settings, "servers", to).put("method", account.cipher()).put("password", to.password(account));
        }
        ObjectNode stream = transport(to.stack(), to.httpHost())
                .put("security", EnumNames.of(to.stack().security()));
        switch (to.stack().security()) {
            case REALITY ->
                handshake(stream, "realitySettings", to)
                        .put("publicKey", to.publicKey())
                        .put("shortId", to.shortId());
            case TLS -> {
                ObjectNode tls = handshake(stream, "tlsSettings", to);
                to.alpn().forEach(tls.putArray("alpn")::add);
                pin(to).ifPresent(hash -> tls.put("pinnedPeerCertSha256", hash));
            }
            case NONE -> {}
        }
        if (to.stack().transport() == ProtocolStack.Transport.XHTTP) {
            stream.withObjectProperty("xhttpSettings")
                    .put("mode", to.options().xhttpMode())
                    .set("extra", xhttp(to.options().xhttpForClient()));
        } else if (to.stack().transport() == ProtocolStack.Transport.QUIC) {
            stream.withObjectProperty("hysteriaSettings").put("auth", account.secret());
            addSalamander(stream, to.options());
        } else if (to.options().multiplex() > 0) {
            // By default, a multiplexing client refuses QUIC.
            outbound.putObject("mux")
                    .put("enabled", true)
                    .put("concurrency", to.options().multiplex())
                    .put("xudpProxyUDP443", "skip");
        }
        return outbound.set("streamSettings", stream);
    }

    /** Returns Xray's name for a protocol. */
    public static String protocol(ProtocolStack stack) {
        return stack.protocol() == ProtocolStack.Protocol.HYSTERIA2 ? "hysteria" : EnumNames.of(stack.protocol());
    }

    /** Adds the obfuscation of Hysteria2, if there is any, to the stream settings of either end. */
    public static void addSalamander(ObjectNode stream, ConnectionOptions options) {
        if (!options.salamander().isEmpty()) {
            stream.withArray("/finalmask/udp")
                    .addObject()
                    .put("type", "salamander")
                    .putObject("settings")
                    .put("password", options.salamander());
        }
    }

    /** Returns settings of XHTTP as the object that Xray reads. */
    public static ObjectNode xhttp(List<XhttpSetting> settings) {
        ObjectNode all = Json.object();
        for (XhttpSetting setting : settings) {
            List<String> path = List.of(setting.name().split("\\.", 2));
            ObjectNode parent = path.size() == 1 ? all : all.withObjectProperty(path.getFirst());
            parent.setAll(Json.tree(Map.of(path.getLast(), setting.typedValue())));
            // Xray 26.6.22 has renamed these two, and apps have cores from before and after.
            if (setting.name().matches("session(Placement|Key)")) {
                all.put(setting.name().replace("session", "sessionID"), setting.value());
            }
        }
        return all;
    }

    /**
     * Returns the stream settings of a transport, which are the same at both ends.
     *
     * @param httpHost empty on a server, which then accepts any
     */
    public static ObjectNode transport(ProtocolStack stack, String httpHost) {
        String network = EnumNames.of(stack.transport());
        ObjectNode stream = Json.object().put("network", network);
        switch (stack.transport()) {
            case TCP -> {}
            case QUIC ->
                stream.put("network", "hysteria").putObject("hysteriaSettings").put("version", 2);
            case GRPC ->
                stream.putObject("grpcSettings")
                        .put("serviceName", stack.path())
                        .put("authority", httpHost);
            case XHTTP, WS, HTTPUPGRADE ->
                stream.putObject(network + "Settings").put("path", stack.path()).put("host", httpHost);
        }
        return stream;
    }

    /** Returns the SHA-256 of the endpoint's pinned certificate in hexadecimal, if it has one. */
    public static Optional<String> pin(InboundEndpoint to) {
        return Optional.of(to.pinnedCertificate())
                .filter(pem -> !pem.isEmpty())
                .map(pem -> X509Fingerprint.of(PemCodec.certificates(pem).getFirst()));
    }

    private static ObjectNode server(ObjectNode settings, String list, InboundEndpoint to) {
        return settings.putArray(list).addObject().put("address", to.host()).put("port", to.port());
    }

    private static ObjectNode user(ObjectNode settings, InboundEndpoint to, VpnAccount account) {
        return server(settings, "vnext", to).putArray("users").addObject().put("id", account.secret());
    }

    private static ObjectNode handshake(ObjectNode stream, String name, InboundEndpoint to) {
        return stream.putObject(name)
                .put("serverName", to.serverName())
                .put("fingerprint", to.options().fingerprint());
    }
}
