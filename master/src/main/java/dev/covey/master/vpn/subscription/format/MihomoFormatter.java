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
import dev.covey.wire.XrayOutbound;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Renders a subscription as a Mihomo configuration. The output is JSON, which is valid YAML 1.2 (yaml.org, 1.2). This
 * avoids separate code for quoting names in YAML.
 */
final class MihomoFormatter {

    private static final int MIXED_PORT = 7890;

    private static final int TEST_SECONDS = 600;
    private static final Pattern WORD_BOUNDARY = Pattern.compile("(?<=[a-z])(?=[A-Z])|(?=[A-Z][a-z])");

    private MihomoFormatter() {}

    static byte[] document(List<ProfileEntry> entries, SplitRouting split, MihomoApp app) {
        ObjectNode config = Json.object();
        if (!app.capturesDevice()) {
            config.put("mixed-port", MIXED_PORT);
        }
        config.put("mode", "rule");
        ArrayNode proxies = config.putArray("proxies");
        entries.forEach(entry -> proxy(proxies.addObject().put("name", entry.name()), entry));
        groups(config.putArray("proxy-groups"), entries);
        if (entries.getFirst() instanceof Server) {
            MihomoRouting.add(
                    config,
                    split.rulesFor(entries.stream().map(ProfileEntry::name).toList(), SplitRouting.MAX_PROFILE_BYTES));
        } else {
            config.putArray("rules").add("MATCH,REJECT");
        }
        return Json.bytes(config);
    }

    private static void groups(ArrayNode groups, List<ProfileEntry> entries) {
        ObjectNode choice =
                groups.addObject().put("name", UniqueEntryNames.CHOICE).put("type", "select");
        ArrayNode choices = choice.putArray("proxies");
        if (entries.getFirst() instanceof Server) {
            choices.add(UniqueEntryNames.FASTEST);
            ObjectNode fastest =
                    groups.addObject().put("name", UniqueEntryNames.FASTEST).put("type", "url-test");
            fastest.put("url", FallbackGroups.TEST_URL).put("interval", TEST_SECONDS);
            ArrayNode tested = fastest.putArray("proxies");
            FallbackGroups.choices(entries).forEach(tested::add);
        }
        FallbackGroups.choices(entries).forEach(choices::add);
        FallbackGroups.of(entries).forEach((name, servers) -> {
            ObjectNode group = groups.addObject().put("name", name).put("type", "fallback");
            group.put("url", FallbackGroups.TEST_URL).put("interval", FallbackGroups.TEST_SECONDS);
            servers.stream().map(Server::name).forEach(group.putArray("proxies")::add);
        });
    }

    private static void proxy(ObjectNode proxy, ProfileEntry entry) {
        switch (entry) {
            case Server server -> server(proxy, server);
            case Notice _ ->
                proxy.put("type", "socks5").put("server", "127.0.0.1").put("port", 1);
        }
    }

    private static void server(ObjectNode proxy, Server server) {
        InboundEndpoint endpoint = server.target();
        ProtocolStack stack = endpoint.stack();
        VpnAccount account = server.account();
        proxy.put(
                        "type",
                        stack.protocol() == ProtocolStack.Protocol.SHADOWSOCKS ? "ss" : EnumNames.of(stack.protocol()))
                .put("server", endpoint.host())
                .put("port", endpoint.port());
        switch (stack.protocol()) {
            case VLESS -> proxy.put("uuid", account.secret());
            case VMESS -> proxy.put("uuid", account.secret()).put("alterId", 0).put("cipher", "auto");
            case TROJAN, HYSTERIA2 -> proxy.put("password", account.secret());
            case SHADOWSOCKS -> proxy.put("cipher", account.cipher()).put("password", endpoint.password(account));
        }
        if (stack.protocol() == ProtocolStack.Protocol.HYSTERIA2) {
            hysteria(proxy, endpoint);
            return;
        }
        proxy.put("udp", true).put("network", stack.transport().upgrades() ? "ws" : EnumNames.of(stack.transport()));
        if (stack.transport().upgrades()) {
            proxy.putObject("ws-opts")
                    .put("path", stack.path())
                    .put("v2ray-http-upgrade", stack.transport() == ProtocolStack.Transport.HTTPUPGRADE)
                    .putObject("headers")
                    .put("Host", endpoint.httpHost());
        } else if (stack.transport() == ProtocolStack.Transport.GRPC) {
            proxy.putObject("grpc-opts").put("grpc-service-name", stack.path());
        } else if (stack.transport() == ProtocolStack.Transport.XHTTP) {
            proxy.set(
                    "xhttp-opts",
                    renamed(withXrayDefaults(
                                    XrayOutbound.xhttp(endpoint.options().xhttpForClient())
                                            .remove(List.of("sessionIDPlacement", "sessionIDKey"))))
                            .put("path", stack.path())
                            .put("host", endpoint.httpHost())
                            .put("mode", endpoint.options().xhttpMode()));
        }
        if (!account.flow().isEmpty()) {
            proxy.put("flow", account.flow());
        }
        if (stack.security() != ProtocolStack.Security.NONE) {
            tls(proxy, endpoint);
        }
    }

    /** Mihomo has no defaults for these settings, and the listener expects Xray's. */
    private static ObjectNode withXrayDefaults(ObjectNode xhttp) {
        ObjectNode defaults = Json.object();
        if (xhttp.has("xPaddingObfsMode")) {
            defaults.put("xPaddingKey", "x_padding")
                    .put("xPaddingHeader", "X-Padding")
                    .put("xPaddingPlacement", "queryInHeader");
        }
        if (xhttp.has("uplinkDataPlacement")) {
            defaults.put(
                    "uplinkDataKey",
                    xhttp.path("uplinkDataPlacement").asString().equals("cookie") ? "x_data" : "X-Data");
        }
        return defaults.setAll(xhttp);
    }

    /** Mihomo writes Xray's names with dashes, such as no-grpc-header for noGRPCHeader. */
    private static ObjectNode renamed(JsonNode xhttp) {
        ObjectNode options = Json.object();
        xhttp.forEachEntry((name, value) -> {
            if (name.equals("xmux")) {
                options.set("reuse-settings", renamed(value));
            } else {
                options.set(WORD_BOUNDARY.matcher(name).replaceAll("-").toLowerCase(Locale.ROOT), value);
            }
        });
        return options;
    }

    private static void hysteria(ObjectNode proxy, InboundEndpoint endpoint) {
        proxy.put("sni", endpoint.serverName());
        XrayOutbound.pin(endpoint).ifPresent(hash -> proxy.put("fingerprint", hash));
        if (!endpoint.options().salamander().isEmpty()) {
            proxy.put("obfs", "salamander")
                    .put("obfs-password", endpoint.options().salamander());
        }
    }

    private static void tls(ObjectNode proxy, InboundEndpoint endpoint) {
        proxy.put("tls", true)
                .put(
                        endpoint.stack().protocol() == ProtocolStack.Protocol.TROJAN ? "sni" : "servername",
                        endpoint.serverName())
                .put("client-fingerprint", endpoint.options().fingerprint());
        endpoint.options()
                .alpn()
                .forEach(protocol -> proxy.withArrayProperty("alpn").add(protocol));
        XrayOutbound.pin(endpoint).ifPresent(hash -> proxy.put("fingerprint", hash));
        if (endpoint.stack().security() == ProtocolStack.Security.REALITY) {
            proxy.putObject("reality-opts")
                    .put("public-key", endpoint.publicKey())
                    .put("short-id", endpoint.shortId());
        }
    }
}
