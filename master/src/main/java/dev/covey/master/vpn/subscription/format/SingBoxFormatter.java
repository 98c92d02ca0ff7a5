package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.master.vpn.subscription.profile.UniqueEntryNames;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnAccount;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a subscription as a configuration for sing-box 1.12 or later. Proxy mode listens on 127.0.0.1:2080 for SOCKS
 * and HTTP and needs no privileges. Tunnel mode captures all device traffic except to private addresses. It has no
 * proxy port, through which an excluded app could learn the exit address.
 */
final class SingBoxFormatter {

    private static final int PROXY_PORT = 2080;

    /**
     * sing-box has no ordered fallback. With this tolerance it switches to another protocol and transport only when the
     * current one fails.
     */
    private static final int FALLBACK_TOLERANCE_MILLIS = 5000;

    private SingBoxFormatter() {}

    static byte[] proxy(List<ProfileEntry> entries, SplitRouting split) {
        ObjectNode config = start();
        proxyPort(config);
        outbounds(config, entries);
        route(config, entries, split, false);
        return Json.bytes(config);
    }

    static byte[] tunnel(List<ProfileEntry> entries, SplitRouting split) {
        ObjectNode config = start();
        ObjectNode tun =
                config.putArray("inbounds").addObject().put("type", "tun").put("tag", "tun");
        tun.putArray("address").add("172.19.0.1/30").add("fdfe:dcba:9876::1/126");
        tun.put("auto_route", true).put("strict_route", true);
        outbounds(config, entries);
        route(config, entries, split, true).put("auto_detect_interface", true);
        return Json.bytes(config);
    }

    private static ObjectNode start() {
        ObjectNode config = Json.object();
        config.putObject("log").put("level", "warn");
        ArrayNode servers = config.putObject("dns").putArray("servers");
        servers.addObject().put("type", "local").put("tag", SingBoxRouting.LOCAL);
        return config;
    }

    private static void proxyPort(ObjectNode config) {
        config.putArray("inbounds")
                .addObject()
                .put("type", "mixed")
                .put("tag", "proxy")
                .put("listen", "127.0.0.1")
                .put("listen_port", PROXY_PORT);
    }

    private static void outbounds(ObjectNode config, List<ProfileEntry> entries) {
        ArrayNode outbounds = config.putArray("outbounds");
        ObjectNode choice = outbounds.addObject().put("type", "selector").put("tag", UniqueEntryNames.CHOICE);
        ArrayNode choices = choice.putArray("outbounds");
        if (entries.getFirst() instanceof Server) {
            choices.add(UniqueEntryNames.FASTEST);
            choice.put("default", UniqueEntryNames.FASTEST);
            ObjectNode fastest = outbounds.addObject().put("type", "urltest").put("tag", UniqueEntryNames.FASTEST);
            ArrayNode tested = fastest.putArray("outbounds");
            FallbackGroups.choices(entries).forEach(tested::add);
        }
        FallbackGroups.choices(entries).forEach(choices::add);
        FallbackGroups.of(entries).forEach((name, servers) -> {
            ObjectNode group = outbounds.addObject().put("type", "urltest").put("tag", name);
            // sing-box skips an entry whose last result is younger than the interval, which is every second time.
            group.put("url", FallbackGroups.TEST_URL)
                    .put("interval", (FallbackGroups.TEST_SECONDS / 2) + "s")
                    .put("tolerance", FALLBACK_TOLERANCE_MILLIS);
            servers.stream().map(Server::name).forEach(group.putArray("outbounds")::add);
        });
        for (ProfileEntry entry : entries) {
            outbound(outbounds.addObject(), entry);
        }
        outbounds.addObject().put("type", "direct").put("tag", UniqueEntryNames.DIRECT);
    }

    private static void outbound(ObjectNode outbound, ProfileEntry entry) {
        switch (entry) {
            case Server server -> server(outbound, server);
            case Notice notice ->
                outbound.put("type", "socks")
                        .put("tag", notice.name())
                        .put("server", "127.0.0.1")
                        .put("server_port", 1);
        }
    }

    private static void server(ObjectNode outbound, Server server) {
        InboundEndpoint endpoint = server.target();
        ProtocolStack stack = endpoint.stack();
        VpnAccount account = server.account();
        outbound.put("type", EnumNames.of(stack.protocol()))
                .put("tag", server.name())
                .put("server", endpoint.host())
                .put("server_port", endpoint.port());
        switch (stack.protocol()) {
            case VLESS -> outbound.put("uuid", account.secret()).put("flow", account.flow());
            case VMESS ->
                outbound.put("uuid", account.secret()).put("security", "auto").put("packet_encoding", "xudp");
            case TROJAN, HYSTERIA2 -> outbound.put("password", account.secret());
            case SHADOWSOCKS -> outbound.put("method", account.cipher()).put("password", endpoint.password(account));
        }
        switch (stack.transport()) {
            case TCP, QUIC -> {}
            case XHTTP -> throw new IllegalArgumentException("sing-box has no XHTTP");
            case GRPC -> outbound.putObject("transport").put("type", "grpc").put("service_name", stack.path());
            case WS ->
                outbound.putObject("transport")
                        .put("type", "ws")
                        .put("path", stack.path())
                        .putObject("headers")
                        .put("Host", endpoint.httpHost());
            case HTTPUPGRADE ->
                outbound.putObject("transport")
                        .put("type", "httpupgrade")
                        .put("path", stack.path())
                        .put("host", endpoint.httpHost());
        }
        if (!endpoint.options().salamander().isEmpty()) {
            outbound.putObject("obfs")
                    .put("type", "salamander")
                    .put("password", endpoint.options().salamander());
        }
        if (stack.security() != ProtocolStack.Security.NONE) {
            tls(outbound.putObject("tls"), endpoint);
        }
    }

    private static void tls(ObjectNode tls, InboundEndpoint endpoint) {
        tls.put("enabled", true).put("server_name", endpoint.serverName());
        if (endpoint.stack().usesTcpPort()) {
            tls.putObject("utls")
                    .put("enabled", true)
                    .put("fingerprint", endpoint.options().fingerprint());
        }
        endpoint.options()
                .alpn()
                .forEach(protocol -> tls.withArrayProperty("alpn").add(protocol));
        // sing-box chooses the sizes and the delays itself.
        endpoint.options()
                .fragmentation()
                .ifPresent(pieces -> tls.put(pieces.splitsRecords() ? "record_fragment" : "fragment", true));
        if (endpoint.stack().security() == ProtocolStack.Security.REALITY) {
            tls.putObject("reality")
                    .put("enabled", true)
                    .put("public_key", endpoint.publicKey())
                    .put("short_id", endpoint.shortId());
        } else if (!endpoint.pinnedCertificate().isEmpty()) {
            tls.put("certificate", endpoint.pinnedCertificate());
        }
    }

    /** Routes traffic by the rules, or rejects what would use the VPN if there is no server. */
    private static ObjectNode route(ObjectNode config, List<ProfileEntry> entries, SplitRouting split, boolean tunnel) {
        if (entries.getFirst() instanceof Server) {
            SingBoxRouting.add(
                    config,
                    split.rulesFor(entries.stream().map(ProfileEntry::name).toList(), SplitRouting.MAX_PROFILE_BYTES),
                    tunnel);
        } else {
            SingBoxRouting.reject(config, tunnel);
        }
        return config.withObjectProperty("route").put("default_domain_resolver", SingBoxRouting.LOCAL);
    }
}
