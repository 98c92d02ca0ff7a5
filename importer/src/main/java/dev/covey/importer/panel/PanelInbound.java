package dev.covey.importer.panel;

import dev.covey.model.json.Json;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/**
 * One inbound of a panel.
 *
 * @param id stays the same from one import to the next
 * @param xray its part of the Xray configuration, with the port and the security that clients see
 * @param hosts the server entries that the panel hands out for it
 */
public record PanelInbound(String id, String name, JsonNode xray, List<PanelHost> hosts, boolean blockTorrents) {
    private static final int MAX_TEXT_ID_BYTES = 30;

    /** Returns the protocol, as Xray names it. */
    public String protocol() {
        return xray.path("protocol").asString("").toLowerCase(Locale.ROOT);
    }

    /** Returns the transport, by one of Xray's names for it. */
    public String network() {
        String network = xray.at("/streamSettings/network").asString("").toLowerCase(Locale.ROOT);
        return switch (network) {
            case "", "raw" -> "tcp";
            case "websocket" -> "ws";
            case "splithttp" -> "xhttp";
            case "gun" -> "grpc";
            default -> network;
        };
    }

    /** Returns {@code none}, {@code tls} or {@code reality}. */
    public String security() {
        String security = xray.at("/streamSettings/security").asString("");
        return security.isEmpty() ? "none" : security.toLowerCase(Locale.ROOT);
    }

    /** Returns a text of the protocol's settings; empty if it is not set. */
    public String setting(String name) {
        return xray.path("settings").path(name).asString("");
    }

    /** Returns whether users have Shadowsocks 2022 keys instead of passwords. */
    public boolean isShadowsocks2022() {
        return setting("method").startsWith("2022-");
    }

    /** Returns the Shadowsocks cipher of a user who has this one of their own, or none; empty for other protocols. */
    public String cipher(String own) {
        if (!protocol().equals("shadowsocks")) {
            return "";
        }
        String cipher = own.isEmpty() || isShadowsocks2022() ? setting("method") : own;
        return cipher.isEmpty() ? "chacha20-ietf-poly1305" : cipher.replaceFirst("^(x?chacha20)-poly", "$1-ietf-poly");
    }

    /** Returns the field of a client's settings that holds the secret. */
    String secretField() {
        return switch (protocol()) {
            case "vless", "vmess" -> "id";
            case "hysteria" -> "auth";
            default -> "password";
        };
    }

    boolean takesUuid() {
        return protocol().equals("vless") || protocol().equals("vmess");
    }

    /** Returns a login as the core sees it, without a flow or a cipher that has no effect on this inbound. */
    PanelUser.Secret secret(String value, String flow, String method) {
        boolean vision = flow.startsWith("xtls-rprx-vision")
                && protocol().equals("vless")
                && network().equals("tcp")
                && !security().equals("none");
        return new PanelUser.Secret(id, takesUuid() ? uuid(value) : value, vision, cipher(method));
    }

    /** Xray takes a short text for its UUID of version 5 in the nil namespace (RFC 9562, 5.5). */
    private static String uuid(String id) {
        byte[] text = Json.utf8(id);
        if (text.length > 0 && text.length <= MAX_TEXT_ID_BYTES) {
            ByteBuffer hash = ByteBuffer.wrap(
                    sha1(ByteBuffer.allocate(16 + text.length).put(16, text).array()));
            return new UUID((hash.getLong() & ~0xf000L) | 0x5000L, (hash.getLong() & (-1L >>> 2)) | Long.MIN_VALUE)
                    .toString();
        }
        String digits = id.replace("-", "");
        return digits.length() == 32 && digits.chars().allMatch(HexFormat::isHexDigit)
                ? new UUID(HexFormat.fromHexDigitsToLong(digits, 0, 16), HexFormat.fromHexDigitsToLong(digits, 16, 32))
                        .toString()
                : id;
    }

    private static byte[] sha1(byte[] bytes) {
        try {
            return MessageDigest.getInstance("SHA-1").digest(bytes);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-1", e);
        }
    }

    /** Omits the configuration, which holds keys. */
    @Override
    public String toString() {
        return "PanelInbound[" + id + "]";
    }
}
