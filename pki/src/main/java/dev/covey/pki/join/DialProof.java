package dev.covey.pki.join;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.Randomness;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Shows a master that dials back that it has reached the machine which asked for it, and no other.
 * The machine makes a nonce for one check and sends it inside TLS; the dialler sends a challenge,
 * and whoever listens answers with HMAC-SHA-256 (RFC 2104) of it under the nonce. Who merely finds
 * the open port learns nothing. Immutable; safe from any thread; prints as dots.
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
    public static DialProof make(Randomness random) {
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

    /** The nonce in base64url, for a master whose authority was checked. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(nonce);
    }

    /** The side that was dialled: answers one challenge. What is no challenge gets no answer. */
    public void answer(InputStream in, OutputStream out) throws IOException {
        byte[] challenge = in.readNBytes(BYTES);
        if (challenge.length == BYTES) {
            out.write(mac(challenge));
            out.flush();
        }
    }

    /**
     * The side that dials: true if the other one knows the nonce.
     *
     * @param challenge {@value #BYTES} bytes that were never used before
     */
    public boolean demand(InputStream in, OutputStream out, byte[] challenge) throws IOException {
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
        return new ProblemException(
                new Problem.Invalid("nonce", "a nonce of 43 characters", "something else"));
    }

    @Override
    public String toString() {
        return "•••";
    }
}
