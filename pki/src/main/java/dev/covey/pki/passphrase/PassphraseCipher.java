package dev.covey.pki.passphrase;

import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Arrays;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * Encrypts streams with a passphrase, using Tink's AES-GCM-HKDF streaming AEAD and a key from Argon2id (RFC 9106).
 * Readers detect modification, reordering and truncation. Deriving the key takes {@value #MEMORY_KIB} KiB and about 100
 * ms.
 */
public final class PassphraseCipher {

    /** Size of one of Tink's ciphertext segments. */
    static final int SEGMENT = 1 << 16;

    /** Size of the header before Tink's ciphertext: cost parameters, salt and a passphrase check value. */
    static final int HEAD = 40;

    private static final int MEMORY_KIB = 32 * 1024;
    private static final int PASSES = 4;
    private static final int MAX_MEMORY_KIB = 256 * 1024;
    private static final int MAX_PASSES = 16;
    private static final int SALT = 16;
    private static final int KEY = 32;
    private static final int CHECK = 16;

    private PassphraseCipher() {}

    /**
     * Returns a stream that encrypts to {@code out}. Closing it marks the data as complete and closes {@code out}, so
     * do not close it after a failure.
     */
    public static OutputStream encrypt(OutputStream out, String passphrase, RandomSource random) throws IOException {
        byte[] salt = random.bytes(SALT);
        byte[] derived = derive(passphrase, salt, MEMORY_KIB, PASSES);
        byte[] head = ByteBuffer.allocate(HEAD)
                .putInt(MEMORY_KIB)
                .putInt(PASSES)
                .put(salt)
                .put(derived, KEY, CHECK)
                .array();
        out.write(head);
        try {
            return aead(derived).newEncryptingStream(out, head);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /**
     * Returns a stream that decrypts {@code in} and yields only authenticated data. The caller closes {@code in}.
     *
     * @throws ProblemException if the passphrase is wrong
     */
    public static InputStream decrypt(InputStream in, String passphrase) throws IOException {
        byte[] head = in.readNBytes(HEAD);
        if (head.length < HEAD) {
            throw new EOFException("it is cut short");
        }
        try {
            return new ReadableErrors(aead(verifiedKey(passphrase, head)).newDecryptingStream(in, head));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    private static byte[] verifiedKey(String passphrase, byte[] head) {
        ByteBuffer in = ByteBuffer.wrap(head);
        int memory = in.getInt();
        int passes = in.getInt();
        byte[] salt = new byte[SALT];
        in.get(salt);
        byte[] check = new byte[CHECK];
        in.get(check);
        // Limit the time and memory that an untrusted file can consume.
        if (memory >= 8 && memory <= MAX_MEMORY_KIB && passes >= 1 && passes <= MAX_PASSES) {
            byte[] derived = derive(passphrase, salt, memory, passes);
            if (MessageDigest.isEqual(check, Arrays.copyOfRange(derived, KEY, KEY + CHECK))) {
                return derived;
            }
        }
        throw new ProblemException(new Problem.Forbidden(
                "wrong_passphrase", "The passphrase does not match, or the header of the file is damaged."));
    }

    private static StreamingAead aead(byte[] derived) throws GeneralSecurityException {
        return new AesGcmHkdfStreaming(Arrays.copyOf(derived, KEY), "HmacSha256", KEY, SEGMENT, 0);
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

    /** Replaces Tink's error messages, which list the state of its buffers. */
    private static final class ReadableErrors extends InputStream {
        private final InputStream in;

        ReadableErrors(InputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            try {
                return length == 0 ? 0 : in.read(into, offset, length);
            } catch (IOException e) {
                throw new IOException("it is damaged or cut short", e);
            }
        }
    }
}
