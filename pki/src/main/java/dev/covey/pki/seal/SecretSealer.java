package dev.covey.pki.seal;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.pki.RandomSource;
import dev.covey.pki.seal.SealKeys.SealKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.function.Supplier;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts secrets for the store with AES-256-GCM (SP 800-38D), authenticating each secret's location as associated
 * data. Nonces are random, so one key is safe for 2^32 secrets. Thread-safe.
 */
public final class SecretSealer {

    /** Largest secret that is sealed, in bytes. */
    public static final int MAX_BYTES = 256 * 1024;

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BYTES = 16;
    private static final int HEAD_BYTES = SealKey.ID_BYTES + NONCE_BYTES;

    private final Supplier<SealKeys> keys;
    private final RandomSource random;
    private final GcmCipherPool ciphers = new GcmCipherPool();

    /** Seals with the current one of these keys and opens with all. */
    public SecretSealer(SealKeys keys, RandomSource random) {
        this(() -> keys, random);
    }

    /** Creates a sealer for keys that a rotation may replace. */
    public SecretSealer(Supplier<SealKeys> keys, RandomSource random) {
        this.keys = keys;
        this.random = random;
    }

    /**
     * Seals a secret.
     *
     * @param place its row key and field; the same value is required to open it
     */
    public SealedSecret seal(String place, byte[] secret) {
        if (secret.length > MAX_BYTES) {
            throw new IllegalArgumentException("more than " + MAX_BYTES + " bytes to seal");
        }
        SealKey key = keys.get().current();
        byte[] nonce = random.bytes(NONCE_BYTES);
        try {
            byte[] sealed = ciphers.use(cipher ->
                    prepare(cipher, Cipher.ENCRYPT_MODE, key, nonce, place).doFinal(secret));
            byte[] box = ByteBuffer.allocate(HEAD_BYTES + sealed.length)
                    .put(HexFormat.of().parseHex(key.id()))
                    .put(nonce)
                    .put(sealed)
                    .array();
            return new SealedSecret(Base64.getUrlEncoder().withoutPadding().encodeToString(box));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** Seals a text in UTF-8. */
    public SealedSecret seal(String place, String secret) {
        return seal(place, secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Decrypts a secret; throws if it was modified, moved or sealed with an unknown key. */
    public byte[] open(String place, SealedSecret sealed) {
        byte[] box = decode(place, sealed);
        SealKey key = keys.get().named(keyId(box)).orElseThrow(() -> refused(place));
        byte[] nonce = Arrays.copyOfRange(box, SealKey.ID_BYTES, HEAD_BYTES);
        try {
            return ciphers.use(cipher -> prepare(cipher, Cipher.DECRYPT_MODE, key, nonce, place)
                    .doFinal(box, HEAD_BYTES, box.length - HEAD_BYTES));
        } catch (GeneralSecurityException e) {
            throw refused(place);
        }
    }

    /** Decrypts a secret as UTF-8 text. */
    public String openText(String place, SealedSecret sealed) {
        return new String(open(place, sealed), StandardCharsets.UTF_8);
    }

    private static byte[] decode(String place, SealedSecret sealed) {
        if (sealed.box().length() > 2 * MAX_BYTES) {
            throw refused(place);
        }
        try {
            byte[] box = Base64.getUrlDecoder().decode(sealed.box());
            if (box.length >= HEAD_BYTES + TAG_BYTES) {
                return box;
            }
        } catch (IllegalArgumentException e) {
            throw refused(place);
        }
        throw refused(place);
    }

    private static String keyId(byte[] box) {
        return HexFormat.of().formatHex(box, 0, SealKey.ID_BYTES);
    }

    private static Cipher prepare(Cipher cipher, int mode, SealKey key, byte[] nonce, String place)
            throws GeneralSecurityException {
        cipher.init(mode, key.secret(), new GCMParameterSpec(TAG_BYTES * 8, nonce));
        cipher.updateAAD(("covey seal 1\0" + key.id() + "\0" + place).getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private static ProblemException refused(String place) {
        return new ProblemException(new Problem.Failed(
                "seal_broken",
                "Cannot open the secret of "
                        + place
                        + ": it was changed, moved, or sealed with a key that this master does not have. Set the"
                        + " secret again."));
    }
}
