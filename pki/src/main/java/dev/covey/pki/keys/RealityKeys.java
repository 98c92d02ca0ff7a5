package dev.covey.pki.keys;

import dev.covey.model.FieldChecks;
import dev.covey.pki.RandomSource;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import javax.crypto.KeyAgreement;

/**
 * An X25519 key pair (RFC 7748) in Reality's encoding: 32 bytes in unpadded base64url. {@code toString} omits the
 * private key.
 *
 * @param privateKey for the VPN core
 * @param publicKey for clients
 */
public record RealityKeys(String privateKey, String publicKey) {

    private static final int BYTES = 32;
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    /** A fresh key. */
    public static RealityKeys generate(RandomSource random) {
        byte[] scalar = random.bytes(BYTES);
        // Clamp the scalar (RFC 7748 5), as VPN cores expect.
        scalar[0] &= (byte) 248;
        scalar[31] &= 127;
        scalar[31] |= 64;
        return of(scalar);
    }

    /** Derives the key pair from a private key. Errors do not quote the input. */
    public static RealityKeys of(String privateKey) {
        boolean form = privateKey.matches("[A-Za-z0-9_-]{43}");
        FieldChecks.require(form, "privateKey", "must be 32 bytes in base64url.");
        return of(Base64.getUrlDecoder().decode(privateKey));
    }

    /** A Reality short id: 8 random bytes in hexadecimal. */
    public static String shortId(RandomSource random) {
        return HexFormat.of().formatHex(random.bytes(8));
    }

    private static RealityKeys of(byte[] scalar) {
        var encoder = Base64.getUrlEncoder().withoutPadding();
        return new RealityKeys(encoder.encodeToString(scalar), encoder.encodeToString(publicOf(scalar)));
    }

    // The public key is the result of a key agreement with the base point.
    private static byte[] publicOf(byte[] scalar) {
        try {
            KeyFactory factory = KeyFactory.getInstance("X25519");
            var curve = NamedParameterSpec.X25519;
            KeyAgreement agreement = KeyAgreement.getInstance("X25519");
            agreement.init(factory.generatePrivate(new XECPrivateKeySpec(curve, scalar)));
            agreement.doPhase(factory.generatePublic(new XECPublicKeySpec(curve, BASE_POINT)), true);
            return agreement.generateSecret();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has X25519", e);
        }
    }

    @Override
    public String toString() {
        return "RealityKeys[" + publicKey + "]";
    }
}
