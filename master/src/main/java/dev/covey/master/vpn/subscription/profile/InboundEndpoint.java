package dev.covey.master.vpn.subscription.profile;

import dev.covey.model.InboundSpec;
import dev.covey.model.NodeSpec;

/**
 * Where and how a client reaches an inbound: VLESS over TCP behind Reality.
 *
 * @param host a name or an IP address, without brackets
 * @param serverName the masquerade site
 * @param publicKey base64url of an X25519 key
 * @param shortId 2-16 hexadecimal digits
 */
public record InboundEndpoint(String host, int port, String serverName, String publicKey, String shortId) {

    /** The TLS fingerprint that clients imitate. */
    public static final String FINGERPRINT = "chrome";

    /** The VLESS flow that hides nested TLS. Must match the accounts in the VPN core. */
    public static final String FLOW = "xtls-rprx-vision";

    /** Returns the endpoint of an inbound on a node. */
    public static InboundEndpoint of(NodeSpec node, InboundSpec inbound) {
        return new InboundEndpoint(
                node.publicAddress(),
                inbound.port(),
                inbound.site().host(),
                inbound.publicKey(),
                inbound.shortIds().getFirst());
    }

    /** Returns the same inbound at another address of its node. */
    public InboundEndpoint at(String other) {
        return new InboundEndpoint(other, port, serverName, publicKey, shortId);
    }

    /** The host as it stands in a URL: IPv6 addresses in brackets (RFC 3986, 3.2.2). */
    public static String inUrl(String host) {
        return host.indexOf(':') < 0 ? host : "[" + host + "]";
    }
}
