package dev.covey.model.vpn;

/**
 * What a user logs in to one inbound with. {@code toString} omits the secret.
 *
 * @param secret a UUID for VLESS and VMess, the user's key in base64 for Shadowsocks 2022, otherwise a password
 * @param flow {@link #VISION} or empty; client and server must agree
 * @param cipher for Shadowsocks, otherwise empty
 */
public record VpnAccount(String secret, String flow, String cipher) {

    /** The VLESS flow that hides nested TLS. */
    public static final String VISION = "xtls-rprx-vision";

    @Override
    public String toString() {
        return "VpnAccount[" + flow + cipher + "]";
    }
}
