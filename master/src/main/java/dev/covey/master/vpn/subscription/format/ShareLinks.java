package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Notice;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.wire.XrayOutbound;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Builds share links of the form {@code vless://UUID@HOST:PORT?PARAMETERS#NAME}, as XTLS describes them in the
 * VMessAEAD / VLESS share link standard. Trojan follows it, Shadowsocks follows SIP002, and VMess has v2rayN's form.
 */
public final class ShareLinks {

    private static final String NOBODY = "00000000-0000-0000-0000-000000000000";

    private ShareLinks() {}

    /** Returns an entry's share link. A notice becomes a dummy share link. */
    public static String link(ProfileEntry entry) {
        return switch (entry) {
            case Server server -> link(server);
            case Notice notice ->
                "vless://" + NOBODY + "@127.0.0.1:1?encryption=none&security=none&type=tcp#" + encoded(notice.name());
        };
    }

    private static String link(Server server) {
        InboundEndpoint endpoint = server.target();
        VpnAccount account = server.account();
        String address = "@" + InboundEndpoint.inUrl(endpoint.host()) + ":" + endpoint.port();
        String name = "#" + encoded(server.name());
        return switch (endpoint.stack().protocol()) {
            case VLESS -> "vless://" + encoded(account.secret()) + address + "?encryption=none&" + query(server) + name;
            case TROJAN -> "trojan://" + encoded(account.secret()) + address + "?" + query(server) + name;
            case HYSTERIA2 -> "hysteria2://" + encoded(account.secret()) + address + "/?" + hysteria(endpoint) + name;
            case SHADOWSOCKS -> "ss://" + userInfo(endpoint, account) + address + name;
            case VMESS -> "vmess://" + Base64.getEncoder().encodeToString(Json.bytes(vmess(server)));
        };
    }

    /** SIP002 forbids base64 for the ciphers of 2022, and older apps know nothing else. */
    private static String userInfo(InboundEndpoint endpoint, VpnAccount account) {
        return endpoint.stack().legacy()
                ? Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(Json.utf8(account.cipher() + ":" + account.secret()))
                : account.cipher() + ":" + encoded(endpoint.password(account));
    }

    /** Follows Hysteria's own URI scheme, in which a pin replaces the usual verification only beside insecure=1. */
    private static String hysteria(InboundEndpoint to) {
        String key = to.options().salamander();
        return "sni=" + encoded(to.serverName())
                + (key.isEmpty() ? "" : "&obfs=salamander&obfs-password=" + encoded(key))
                + XrayOutbound.pin(to)
                        .map(hash -> "&insecure=1&pinSHA256=" + hash)
                        .orElse("");
    }

    private static String query(Server server) {
        ProtocolStack stack = server.target().stack();
        boolean grpc = stack.transport() == ProtocolStack.Transport.GRPC;
        ObjectNode fields =
                Json.object().put("flow", server.account().flow()).put("security", EnumNames.of(stack.security()));
        addHandshake(fields, server.target());
        fields.put("type", EnumNames.of(stack.transport()))
                .put(grpc ? "serviceName" : "path", stack.path())
                .put(grpc ? "authority" : "host", server.target().httpHost());
        addOptions(fields, server.target(), "mode");
        return fields.propertyStream()
                .filter(field -> !field.getValue().asString().isEmpty())
                .map(field -> field.getKey() + "=" + encoded(field.getValue().asString()))
                .collect(Collectors.joining("&"));
    }

    private static ObjectNode vmess(Server server) {
        InboundEndpoint to = server.target();
        ObjectNode fields = Json.object()
                .put("v", "2")
                .put("ps", server.name())
                .put("add", to.host())
                .put("port", Integer.toString(to.port()))
                .put("id", server.account().secret())
                .put("aid", "0")
                .put("scy", "auto")
                .put("net", EnumNames.of(to.stack().transport()))
                .put("type", "none")
                .put("host", to.httpHost())
                .put("path", to.stack().path())
                .put("tls", to.stack().security() == ProtocolStack.Security.TLS ? "tls" : "");
        addHandshake(fields, to);
        addOptions(fields, to, "type");
        return fields;
    }

    /** The parameter {@code fragment} is no part of the standard. Happ and Hiddify read it. */
    private static void addOptions(ObjectNode fields, InboundEndpoint to, String modeField) {
        to.options().fragmentation().ifPresent(pieces -> fields.put("fragment", pieces.toString()));
        if (to.stack().transport() == ProtocolStack.Transport.XHTTP) {
            fields.put(modeField, to.options().xhttpMode());
            ObjectNode extra = XrayOutbound.xhttp(to.options().xhttpForClient());
            if (!extra.isEmpty()) {
                fields.put("extra", Json.text(extra));
            }
        }
    }

    private static void addHandshake(ObjectNode fields, InboundEndpoint to) {
        if (to.stack().security() == ProtocolStack.Security.NONE) {
            return;
        }
        fields.put("sni", to.serverName()).put("fp", to.options().fingerprint());
        if (to.stack().security() == ProtocolStack.Security.REALITY) {
            fields.put("pbk", to.publicKey()).put("sid", to.shortId());
        } else {
            fields.put("alpn", String.join(",", to.alpn()));
            XrayOutbound.pin(to).ifPresent(hash -> fields.put("pcs", hash));
        }
    }

    static byte[] plain(List<ProfileEntry> entries) {
        return entries.stream()
                .map(ShareLinks::link)
                .collect(Collectors.joining("\n", "", "\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    static byte[] base64(List<ProfileEntry> entries) {
        return Base64.getEncoder().encode(plain(entries));
    }

    /** Percent-encoded for any part of a URL (RFC 3986, 2.1): a blank is %20, never a plus. */
    public static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("*", "%2A");
    }
}
