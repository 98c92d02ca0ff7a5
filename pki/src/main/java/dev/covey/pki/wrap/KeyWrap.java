package dev.covey.pki.wrap;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.P256Curve;
import dev.covey.pki.x509.P256Key;
import java.nio.charset.StandardCharsets;
import java.security.interfaces.ECPublicKey;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.InvalidCipherTextException;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;

/**
 * Encrypts a secret to a P-256 key with HPKE (RFC 9180) in base mode: DHKEM(P-256, HKDF-SHA256), HKDF-SHA256 and
 * AES-256-GCM. A box is the encapsulated key followed by the ciphertext. The sender is not authenticated: a box that is
 * sent over a network must use an authenticated connection.
 */
public final class KeyWrap {

    /** Largest secret that is wrapped, in bytes. */
    public static final int MAX_BYTES = 64 * 1024;

    private static final int HEAD_BYTES = P256Curve.POINT_BYTES;
    private static final int TAG_BYTES = 16;

    private KeyWrap() {}

    /**
     * Encrypts a secret to a recipient.
     *
     * @param purpose what the secret is; unwrapping must name the same
     */
    public static byte[] wrap(byte[] secret, ECPublicKey recipient, String purpose) {
        if (secret.length > MAX_BYTES) {
            throw new IllegalArgumentException("more than " + MAX_BYTES + " bytes to wrap");
        }
        HPKE hpke = suite();
        var sender = hpke.setupBaseS(hpke.deserializePublicKey(P256Curve.point(recipient)), info(purpose));
        try {
            return Arrays.concatenate(sender.getEncapsulation(), sender.seal(new byte[0], secret));
        } catch (InvalidCipherTextException e) {
            throw new IllegalStateException("encryption does not verify anything", e);
        }
    }

    /** Decrypts a wrapped secret; throws if it was modified or wrapped for another key or purpose. */
    public static byte[] unwrap(byte[] box, P256Key recipient, String purpose) {
        if (box.length < HEAD_BYTES + TAG_BYTES || box.length > HEAD_BYTES + TAG_BYTES + MAX_BYTES) {
            throw refused(purpose);
        }
        HPKE hpke = suite();
        AsymmetricCipherKeyPair key = hpke.deserializePrivateKey(
                BigIntegers.asUnsignedByteArray(32, recipient.privateKey().getS()),
                P256Curve.point(recipient.publicKey()));
        try {
            return hpke.setupBaseR(Arrays.copyOf(box, HEAD_BYTES), key, info(purpose))
                    .open(new byte[0], Arrays.copyOfRange(box, HEAD_BYTES, box.length));
        } catch (InvalidCipherTextException | IllegalArgumentException e) {
            throw refused(purpose);
        }
    }

    /** An HPKE object has state, so each call needs its own. */
    private static HPKE suite() {
        return new HPKE(HPKE.mode_base, HPKE.kem_P256_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_AES_GCM256);
    }

    private static byte[] info(String purpose) {
        return ("covey " + purpose).getBytes(StandardCharsets.UTF_8);
    }

    private static ProblemException refused(String purpose) {
        return new ProblemException(new Problem.Failed(
                "wrapped_key_unreadable",
                "Cannot open the "
                        + purpose
                        + " that was encrypted for this node: it was changed or belongs to another node. Restore it"
                        + " from a backup, or join again."));
    }
}
