package dev.covey.pki.password;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import dev.covey.pki.password.PhcString.Cost;
import java.lang.ref.WeakReference;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.text.Normalizer;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.BlockPool;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.FixedBlockPool;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Hashes and verifies passwords with Argon2id (RFC 9106) at OWASP's cost: 19 MiB, 2 passes, 1 lane. A hash takes tens
 * of milliseconds on the calling thread. Hashes run one at a time and reuse their memory. Thread-safe.
 */
public final class PasswordHasher {

    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private final RandomSource random;
    private final PhcString dummyHash;

    /** The reference is weak, so that a master without logins gives the 19 MiB back. */
    private WeakReference<BlockPool> memory = new WeakReference<>(null);

    /** Takes salts from a source of randomness. */
    public PasswordHasher(RandomSource random) {
        this.random = random;
        this.dummyHash = PhcString.of(Cost.CURRENT, random.bytes(SALT_BYTES), random.bytes(HASH_BYTES));
    }

    /** The text to store for a password, in PHC string format. */
    public String hash(String password) {
        byte[] salt = random.bytes(SALT_BYTES);
        return PhcString.of(Cost.CURRENT, salt, compute(Cost.CURRENT, salt, HASH_BYTES, password))
                .text();
    }

    /** Returns whether the password matches the stored hash. */
    public boolean verify(String password, String stored) {
        return matches(PhcString.parse(stored), password);
    }

    /**
     * Returns false after as long as {@link #verify} takes. Use it for unknown accounts, so that timing does not reveal
     * which exist.
     */
    public boolean verifyDummy(String password) {
        matches(dummyHash, password);
        return false;
    }

    /** Returns whether a hash should be recomputed at the next login because the cost has changed. */
    public static boolean outdated(String stored) {
        return !PhcString.parse(stored).cost().equals(Cost.CURRENT);
    }

    private boolean matches(PhcString stored, String password) {
        byte[] expected = stored.hashBytes();
        byte[] computed = compute(stored.cost(), stored.saltBytes(), expected.length, password);
        return MessageDigest.isEqual(computed, expected);
    }

    private synchronized byte[] compute(Cost cost, byte[] salt, int length, String password) {
        if (password.length() > 2 * PasswordPolicy.MAX_LENGTH) {
            throw new ProblemException(new Problem.Invalid("password", "must have at most 256 characters."));
        }
        var parameters = new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(cost.memoryKib())
                .withIterations(cost.passes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .withBlockPool(blocks())
                .build();
        var generator = new Argon2BytesGenerator();
        generator.init(parameters);
        byte[] hash = new byte[length];
        // The same letters typed on another keyboard may be other code points (RFC 8265 4.2).
        String normal = Normalizer.normalize(password, Normalizer.Form.NFC);
        generator.generateBytes(normal.getBytes(StandardCharsets.UTF_8), hash);
        return hash;
    }

    private BlockPool blocks() {
        BlockPool blocks = memory.get();
        if (blocks == null) {
            // A block has 1 KiB, and the generator needs a few more for intermediate results.
            blocks = new FixedBlockPool(Cost.CURRENT.memoryKib() + 8);
            memory = new WeakReference<>(blocks);
        }
        return blocks;
    }
}
