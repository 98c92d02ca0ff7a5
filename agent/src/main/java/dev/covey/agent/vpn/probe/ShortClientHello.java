package dev.covey.agent.vpn.probe;

import dev.covey.model.net.HostLiterals;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Builds a TLS 1.3 ClientHello without a key share. A server answers it with a HelloRetryRequest of about 100 bytes
 * (RFC 8446, 4.2.8) and does no cryptographic work, whereas a full handshake takes several kilobytes. The JDK cannot
 * send such a ClientHello.
 */
final class ShortClientHello {

    /** The length of the random value and of the session id. */
    static final int RANDOM_BYTES = 32;

    private static final byte[] CIPHERS_AND_COMPRESSION = HexFormat.of().parseHex("0006130113021303" + "0100");
    private static final byte[] EXTENSIONS = HexFormat.of()
            .parseHex(
                    "002b0003020304" // supported_versions: 1.3
                            + "000a00080006001d00170018" // supported_groups: X25519, P-256, P-384
                            + "000d000e000c040305030807080408050401" // signature_algorithms: ECDSA, Ed25519, RSA
                            + "003300020000"); // key_share: none

    private ShortClientHello() {}

    /** Returns the TLS record. An IP address is not a server name, so it is left out. */
    static ByteBuffer record(String site, byte[] random, byte[] sessionId) {
        byte[] name = HostLiterals.isAddress(site) ? new byte[0] : serverName(site);
        int extensions = name.length + EXTENSIONS.length;
        int body = 2 + RANDOM_BYTES + 1 + RANDOM_BYTES + CIPHERS_AND_COMPRESSION.length + 2 + extensions;
        return ByteBuffer.allocate(5 + 4 + body)
                .put(new byte[] {22, 3, 1}) // a handshake record
                .putShort((short) (4 + body))
                .putInt(1 << 24 | body) // a ClientHello
                .putShort((short) 0x0303)
                .put(random)
                .put((byte) RANDOM_BYTES)
                .put(sessionId)
                .put(CIPHERS_AND_COMPRESSION)
                .putShort((short) extensions)
                .put(name)
                .put(EXTENSIONS)
                .flip();
    }

    /** RFC 6066, 3. */
    private static byte[] serverName(String site) {
        byte[] name = site.getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(9 + name.length)
                .putShort((short) 0)
                .putShort((short) (5 + name.length))
                .putShort((short) (3 + name.length))
                .put((byte) 0)
                .putShort((short) name.length)
                .put(name)
                .array();
    }
}
