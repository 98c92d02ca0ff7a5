package dev.covey.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives a VPN user's credentials in two one-way steps, so that each credential is valid on one inbound only. A worker
 * can compute only the credentials for its own inbounds (decision 56). Only masters know the user's secret.
 */
public final class UserCredentials {

    private static final String ALGORITHM = "HmacSHA256";

    /** Copying it takes a fraction of the time that looking up the provider does. It is never initialized. */
    private static final Mac PROTOTYPE = lookUp();

    private UserCredentials() {}

    /** Returns the key that a node gets for a user. */
    public static String nodeKey(String secret, String node) {
        return derive(secret, "node " + node).toString();
    }

    /** Returns the UUID with which the user logs in to an inbound of that node. */
    public static String forInbound(String nodeKey, String inbound) {
        return derive(nodeKey, "inbound " + inbound).toString();
    }

    /** Returns a number that changes with the secret and reveals nothing of it. */
    public static long version(String secret) {
        return derive(secret, "version").getLeastSignificantBits();
    }

    /** HMAC-SHA-256, cut to the form of a random UUID (RFC 9562, 5.4). */
    private static UUID derive(String key, String label) {
        try {
            Mac mac = (Mac) PROTOTYPE.clone();
            mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
            ByteBuffer hash = ByteBuffer.wrap(mac.doFinal(label.getBytes(StandardCharsets.UTF_8)));
            return new UUID((hash.getLong() & ~0xf000L) | 0x4000L, (hash.getLong() >>> 2) | Long.MIN_VALUE);
        } catch (InvalidKeyException | CloneNotSupportedException e) {
            throw new IllegalStateException("the JDK's HMAC can be copied, and takes any key", e);
        }
    }

    private static Mac lookUp() {
        try {
            return Mac.getInstance(ALGORITHM, "SunJCE");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
