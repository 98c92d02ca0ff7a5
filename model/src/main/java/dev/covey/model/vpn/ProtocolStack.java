package dev.covey.model.vpn;

import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * How an app talks to an inbound: a protocol, its transport and its encryption. The constructor refuses what the VPN
 * core cannot serve, or would serve in the clear.
 *
 * @param protocol Its protocol. VMess is legacy.
 * @param transport What carries the protocol; ws is WebSocket. The default is quic for Hysteria2, otherwise tcp.
 * @param security Its encryption. The default is none for Shadowsocks, reality for VLESS where possible, otherwise tls.
 * @param path The HTTP path, or the name of the gRPC service. The default is hard to guess.
 * @param cipher The cipher of Shadowsocks. The default is 2022-blake3-aes-128-gcm; those without 2022 are legacy.
 */
public record ProtocolStack(
        @Setting(fixed = true, byDefault = "\"vless\"") Protocol protocol,

        @Setting(fixed = true, computed = true, byDefault = "\"tcp\"")
        Transport transport,

        @Setting(fixed = true, computed = true, byDefault = "\"reality\"")
        Security security,

        @Setting(computed = true, byDefault = "\"\"") String path,

        @Setting(fixed = true, computed = true, byDefault = "\"\"")
        String cipher) {

    /** The ciphers of Shadowsocks that can tell users apart, the default first. */
    public static final List<String> CIPHERS = List.of(
            "2022-blake3-aes-128-gcm",
            "2022-blake3-aes-256-gcm",
            "aes-128-gcm",
            "aes-256-gcm",
            "chacha20-ietf-poly1305",
            "xchacha20-ietf-poly1305");

    /** VLESS over TCP with Reality. */
    public static final ProtocolStack DEFAULT =
            new ProtocolStack(Protocol.VLESS, Transport.TCP, Security.REALITY, "", "");

    private static final Pattern UUID_FORM = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** What identifies the user and names the destination. */
    public enum Protocol {
        VLESS,
        TROJAN,
        SHADOWSOCKS,
        VMESS,
        HYSTERIA2
    }

    /** What carries the protocol. */
    public enum Transport {
        TCP,
        XHTTP,
        GRPC,
        WS,
        HTTPUPGRADE,
        QUIC;

        /** Whether a connection starts as an HTTP/1.1 request for the path. */
        public boolean upgrades() {
            return this == WS || this == HTTPUPGRADE;
        }

        /** The application protocols that both ends offer in TLS. */
        public List<String> alpn() {
            return switch (this) {
                case WS, HTTPUPGRADE -> List.of("http/1.1");
                case TCP, XHTTP, GRPC -> List.of("h2", "http/1.1");
                case QUIC -> List.of("h3");
            };
        }
    }

    /** What encrypts the transport. */
    public enum Security {
        REALITY,
        TLS,
        NONE
    }

    public ProtocolStack {
        FieldChecks.require(
                (protocol == Protocol.HYSTERIA2) == (transport == Transport.QUIC),
                "transport",
                "must be quic for Hysteria2, and for no other protocol.");
        FieldChecks.require(
                protocol != Protocol.HYSTERIA2 || security == Security.TLS, "security", "must be tls for Hysteria2.");
        if (protocol == Protocol.SHADOWSOCKS) {
            FieldChecks.require(transport == Transport.TCP, "transport", "must be tcp for Shadowsocks.");
            FieldChecks.require(security == Security.NONE, "security", "must be none for Shadowsocks.");
            FieldChecks.that(CIPHERS.contains(cipher), "cipher", "one of " + String.join(", ", CIPHERS), cipher);
        } else {
            FieldChecks.require(cipher.isEmpty(), "cipher", "is only for Shadowsocks.");
            FieldChecks.require(
                    security != Security.NONE || transport != Transport.TCP || protocol == Protocol.VMESS,
                    "security",
                    "cannot be none over TCP, because this protocol encrypts nothing itself.");
        }
        FieldChecks.require(
                security != Security.REALITY || !(transport.upgrades() || protocol == Protocol.VMESS),
                "security",
                "can be reality only for VLESS and Trojan over tcp, xhttp or grpc.");
        switch (transport) {
            case TCP, QUIC ->
                FieldChecks.require(path.isEmpty(), "path", "cannot be set for the transports tcp and quic.");
            case GRPC ->
                FieldChecks.that(path.matches("[\\w.~-]{0,200}"), "path", "a gRPC service name without slashes", path);
            case XHTTP, WS, HTTPUPGRADE ->
                FieldChecks.that(
                        path.matches("/[\\w.~/@=+:,-]{0,200}"), "path", "a path without a query, such as /live", path);
        }
    }

    /** Returns it as apps see it at a CDN that terminates TLS. */
    public ProtocolStack behindTls() {
        return new ProtocolStack(protocol, transport, Security.TLS, path, "");
    }

    /** Whether it exists only for the sake of imported users. */
    public boolean legacy() {
        return protocol == Protocol.VMESS || (protocol == Protocol.SHADOWSOCKS && keyBytes() == 0);
    }

    /** Whether the inbound listens on UDP. The other protocols and transports carry UDP inside TCP. */
    public boolean usesUdpPort() {
        return protocol == Protocol.SHADOWSOCKS || transport == Transport.QUIC;
    }

    /** Whether the inbound listens on TCP. */
    public boolean usesTcpPort() {
        return transport != Transport.QUIC;
    }

    /** Whether it is this protocol directly over TCP. */
    public boolean overTcp(Protocol which) {
        return protocol == which && transport == Transport.TCP;
    }

    /** The length of the keys of Shadowsocks 2022; 0 for every other protocol or cipher. */
    public int keyBytes() {
        return !cipher.startsWith("2022") ? 0 : cipher.contains("128") ? 16 : 32;
    }

    /** Whether the text is a key for this cipher of Shadowsocks 2022, in padded base64. */
    public boolean acceptsKey(String key) {
        return keyBytes() > 0 && key.matches(keyBytes() == 16 ? "[A-Za-z0-9+/]{22}==" : "[A-Za-z0-9+/]{43}=");
    }

    /** Whether the core can take the account. A wrong one could break the inbound for all its users. */
    public boolean accepts(VpnAccount account) {
        boolean flowFits = account.flow().isEmpty() || account.flow().equals(flow());
        boolean cipherFits = (protocol == Protocol.SHADOWSOCKS && legacy())
                ? CIPHERS.contains(account.cipher()) && !account.cipher().startsWith("2022")
                : account.cipher().equals(cipher);
        boolean secretFits = switch (protocol) {
            case VLESS, VMESS -> UUID_FORM.matcher(account.secret()).matches();
            case TROJAN, SHADOWSOCKS, HYSTERIA2 ->
                keyBytes() > 0
                        ? acceptsKey(account.secret())
                        : !account.secret().isEmpty();
        };
        return flowFits && cipherFits && secretFits;
    }

    /**
     * Returns the account that a credential stands for.
     *
     * @param credential a UUID, from which every protocol derives an account, or the result of {@link #credential}
     */
    public VpnAccount account(String credential) {
        String[] parts = credential.split(" ", 3);
        if (parts.length == 3) {
            return new VpnAccount(parts[2], parts[0], parts[1]);
        }
        if (keyBytes() == 0) {
            return new VpnAccount(credential, flow(), cipher);
        }
        byte[] key = HexFormat.of().parseHex(credential.replace("-", "").repeat(keyBytes() / 16));
        return new VpnAccount(Base64.getEncoder().encodeToString(key), "", cipher);
    }

    /**
     * The inverse of {@link #account}: the one text that stands for an account that this protocol stack
     * {@link #accepts}.
     */
    public String credential(VpnAccount account) {
        String uuid = account.secret();
        if (keyBytes() > 0) {
            ByteBuffer key = ByteBuffer.wrap(Base64.getDecoder().decode(account.secret()));
            uuid = new UUID(key.getLong(), key.getLong()).toString();
        }
        return UUID_FORM.matcher(uuid).matches() && account(uuid).equals(account)
                ? uuid
                : String.join(" ", account.flow(), account.cipher(), account.secret());
    }

    private String flow() {
        return overTcp(Protocol.VLESS) ? VpnAccount.VISION : "";
    }

    /** Its name for people, such as "VLESS + XHTTP + Reality". */
    public String title() {
        String first = switch (protocol) {
            case VLESS -> "VLESS";
            case TROJAN -> "Trojan";
            case VMESS -> "VMess";
            case HYSTERIA2 -> "Hysteria2";
            case SHADOWSOCKS -> legacy() ? "Shadowsocks" : "Shadowsocks 2022";
        };
        String second = switch (transport) {
            case TCP, QUIC -> "";
            case XHTTP -> " + XHTTP";
            case GRPC -> " + gRPC";
            case WS -> " + WebSocket";
            case HTTPUPGRADE -> " + HTTPUpgrade";
        };
        String third = switch (security) {
            case REALITY -> " + Reality";
            case TLS -> usesTcpPort() ? " + TLS" : "";
            case NONE -> "";
        };
        return first + second + third + (legacy() ? " (legacy)" : "");
    }
}
