package dev.covey.pki.join;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A challenge-response check by which a master verifies that its connection back to a joining machine has reached that
 * machine. The machine sends a one-time nonce over TLS. The master then connects to the machine, sends a challenge, and
 * expects the challenge's HMAC-SHA-256 (RFC 2104) under the nonce. A port scanner learns nothing. Immutable,
 * thread-safe and redacted when printed.
 */
public final class DialProof {

    /** Length of nonce, challenge and answer in bytes. */
    public static final int BYTES = 32;

    private static final int TEXT = 43;

    private final byte[] nonce;

    private DialProof(byte[] nonce) {
        this.nonce = nonce;
    }

    /** A new nonce. */
    public static DialProof generate(RandomSource random) {
        return new DialProof(random.bytes(BYTES));
    }

    /** Reads what {@link #text} wrote. */
    public static DialProof parse(String text) {
        if (text.length() == TEXT) {
            try {
                return new DialProof(Base64.getUrlDecoder().decode(text));
            } catch (IllegalArgumentException e) {
                throw malformed();
            }
        }
        throw malformed();
    }

    /** Returns the nonce in base64url. Send it only to a master whose CA was verified. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(nonce);
    }

    /** Answers one challenge on the listening side. Incomplete challenges are ignored. */
    public void answer(InputStream in, OutputStream out) throws IOException {
        byte[] challenge = in.readNBytes(BYTES);
        if (challenge.length == BYTES) {
            out.write(mac(challenge));
            out.flush();
        }
    }

    /**
     * Sends a challenge and returns whether the peer knows the nonce.
     *
     * @param challenge {@value #BYTES} bytes, never used before
     */
    public boolean verifyPeer(InputStream in, OutputStream out, byte[] challenge) throws IOException {
        out.write(challenge);
        out.flush();
        return MessageDigest.isEqual(in.readNBytes(BYTES), mac(challenge));
    }

    private byte[] mac(byte[] challenge) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(nonce, "HmacSHA256"));
            return mac.doFinal(challenge);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
        }
    }

    private static ProblemException malformed() {
        return new ProblemException(new Problem.Invalid("nonce", "must have 43 characters."));
    }

    @Override
    public String toString() {
        return "•••";
    }
}
