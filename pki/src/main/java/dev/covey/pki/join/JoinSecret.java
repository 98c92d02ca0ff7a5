package dev.covey.pki.join;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.RandomSource;
import java.util.Base64;

/** The secret of a join string: 160 random bits, so a plain SHA-256 hash is safe to store. Redacted when printed. */
public final class JoinSecret {

    /** Length in bytes. */
    public static final int BYTES = 20;

    private final byte[] bytes;

    private JoinSecret(byte[] bytes) {
        this.bytes = bytes;
    }

    /** A new secret. */
    public static JoinSecret generate(RandomSource random) {
        return new JoinSecret(random.bytes(BYTES));
    }

    /** Reads what {@link #text} wrote. */
    public static JoinSecret parse(String text) {
        if (text.length() == 27) {
            try {
                return new JoinSecret(Base64.getUrlDecoder().decode(text));
            } catch (IllegalArgumentException e) {
                throw malformed();
            }
        }
        throw malformed();
    }

    static JoinSecret of(byte[] bytes) {
        return new JoinSecret(bytes.clone());
    }

    byte[] bytes() {
        return bytes.clone();
    }

    /** Returns the secret in base64url. Send it only to a master whose CA was verified. */
    public String text() {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Returns the hash that masters store: SHA-256, 64 hexadecimal digits. */
    public String hash() {
        return Sha256Digests.hex(bytes);
    }

    /** Compares this secret with a stored hash in constant time. */
    public boolean matches(String storedHash) {
        return Sha256Digests.constantTimeEquals(hash(), storedHash);
    }

    private static ProblemException malformed() {
        return new ProblemException(new Problem.Malformed(
                "bad_join_secret",
                "The join secret is malformed: it must have 27 characters. Use the join string exactly as"
                        + " it was printed."));
    }

    @Override
    public String toString() {
        return "•••";
    }
}
