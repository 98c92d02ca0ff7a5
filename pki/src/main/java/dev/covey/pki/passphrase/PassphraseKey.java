package dev.covey.pki.passphrase;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Arrays;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * The encryption key of one passphrase-protected file, derived with Argon2id (RFC 9106) and a random salt. Each chunk
 * is encrypted with AES-256-GCM under a nonce made of its index and a last-chunk flag (the STREAM construction of
 * Hoang, Reyhanitabar, Rogaway and Vizár, 2015), which detects modification, reordering and truncation. Derivation
 * takes {@value #MEMORY_KIB} KiB and about 100 ms.
 */
final class PassphraseKey {

    /** Plain bytes in each chunk but the last. */
    static final int CHUNK = 1 << 16;

    /** Size of a chunk's authentication tag. */
    static final int TAG = 16;

    /** Size of the file header: cost parameters, salt and a passphrase check value. */
    static final int HEAD = 40;

    private static final int MEMORY_KIB = 32 * 1024;
    private static final int PASSES = 4;
    private static final int MAX_MEMORY_KIB = 256 * 1024;
    private static final int MAX_PASSES = 16;
    private static final int SALT = 16;
    private static final int KEY = 32;
    private static final int CHECK = 16;

    private final byte[] head;
    private final SecretKeySpec secret;

    private PassphraseKey(byte[] head, SecretKeySpec secret) {
        this.head = head;
        this.secret = secret;
    }

    /** A key for a new file. */
    static PassphraseKey generate(String passphrase, RandomSource random) {
        byte[] salt = random.bytes(SALT);
        byte[] made = derive(passphrase, salt, MEMORY_KIB, PASSES);
        byte[] head = ByteBuffer.allocate(HEAD)
                .putInt(MEMORY_KIB)
                .putInt(PASSES)
                .put(salt)
                .put(made, KEY, CHECK)
                .array();
        return new PassphraseKey(head, new SecretKeySpec(made, 0, KEY, "AES"));
    }

    /** Derives the key from a file header; throws if the passphrase is wrong. */
    static PassphraseKey of(String passphrase, byte[] head) {
        ByteBuffer in = ByteBuffer.wrap(head);
        int memory = in.getInt();
        int passes = in.getInt();
        byte[] salt = new byte[SALT];
        in.get(salt);
        byte[] check = new byte[CHECK];
        in.get(check);
        // Limit the time and memory that an untrusted file can consume.
        boolean bearable = memory >= 8 && memory <= MAX_MEMORY_KIB && passes >= 1 && passes <= MAX_PASSES;
        if (bearable) {
            byte[] made = derive(passphrase, salt, memory, passes);
            if (MessageDigest.isEqual(check, Arrays.copyOfRange(made, KEY, KEY + CHECK))) {
                return new PassphraseKey(head, new SecretKeySpec(made, 0, KEY, "AES"));
            }
        }
        throw new ProblemException(new Problem.Forbidden(
                "wrong_passphrase",
                "The passphrase does not match the one that the file was encrypted with, or the file"
                        + " header is damaged."));
    }

    /** Returns the file header. */
    byte[] head() {
        return head.clone();
    }

    /** Encrypts one chunk. */
    byte[] encrypt(long number, boolean last, byte[] plain, int length) {
        try {
            return cipher(Cipher.ENCRYPT_MODE, number, last).doFinal(plain, 0, length);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /**
     * Decrypts one chunk.
     *
     * @throws GeneralSecurityException if the chunk was modified or moved
     */
    byte[] decrypt(long number, boolean last, byte[] locked) throws GeneralSecurityException {
        return cipher(Cipher.DECRYPT_MODE, number, last).doFinal(locked);
    }

    private Cipher cipher(int mode, long number, boolean last) throws GeneralSecurityException {
        byte[] nonce = ByteBuffer.allocate(12)
                .putLong(3, number)
                .put(11, (byte) (last ? 1 : 0))
                .array();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, secret, new GCMParameterSpec(TAG * 8, nonce));
        return cipher;
    }

    private static byte[] derive(String passphrase, byte[] salt, int memoryKib, int passes) {
        var parameters = new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKib)
                .withIterations(passes)
                .withParallelism(1)
                .withSalt(salt)
                .build();
        var generator = new Argon2BytesGenerator();
        generator.init(parameters);
        byte[] made = new byte[KEY + CHECK];
        // The same letters typed on another keyboard may be other code points (RFC 8265 4.2).
        String normal = Normalizer.normalize(passphrase, Normalizer.Form.NFC);
        generator.generateBytes(normal.getBytes(StandardCharsets.UTF_8), made);
        return made;
    }
}
