package dev.covey.pki.seal;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.RandomSource;
import dev.covey.pki.x509.PemCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys that encrypt the database's rows and the secrets in them. The first encrypts; the others only decrypt.
 * {@code toString} omits the key material.
 *
 * @param keys 1-60 keys with distinct ids
 */
public record SealKeys(List<SealKey> keys) {

    private static final String LABEL = "COVEY SEAL KEY";
    private static final int MAX_KEYS = 60;
    private static final int STORED_BYTES = SealKey.ID_BYTES + SealKey.KEY_BYTES + Long.BYTES;

    public SealKeys {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > MAX_KEYS || distinctIds(keys) < keys.size()) {
            throw unreadable();
        }
    }

    /**
     * One AES-256 key, which is never printed and is compared in constant time.
     *
     * @param id 8 hexadecimal digits, stored with what it encrypts
     * @param lastRevision rows that were written after this revision of the database must not use the key
     */
    public record SealKey(String id, SecretKeySpec secret, long lastRevision) {

        /** The length of an id in binary form. */
        public static final int ID_BYTES = 4;

        static final int KEY_BYTES = 32;

        /** Creates a key that is not retired. */
        public SealKey(String id, SecretKeySpec secret) {
            this(id, secret, Long.MAX_VALUE);
        }

        /** Returns a new random key. */
        public static SealKey generate(RandomSource random) {
            String id = HexFormat.of().formatHex(random.bytes(ID_BYTES));
            return new SealKey(id, new SecretKeySpec(random.bytes(KEY_BYTES), "AES"));
        }

        private SealKey retiredAt(long revision) {
            return new SealKey(id, secret, Math.min(lastRevision, revision));
        }

        @Override
        public String toString() {
            return "SealKey[" + id + "]";
        }
    }

    /** The first key of a cluster. */
    public static SealKeys generate(RandomSource random) {
        return new SealKeys(List.of(SealKey.generate(random)));
    }

    /**
     * Returns a copy that also decrypts with a key. This is the first step of a rotation.
     *
     * @throws ProblemException if there is no room for another key
     */
    public SealKeys with(SealKey next) {
        if (keys.size() == MAX_KEYS) {
            throw new ProblemException(new Problem.Conflict(
                    "too_many_keys",
                    "The database's key cannot be rotated more than %d times.".formatted(MAX_KEYS - 1)));
        }
        return new SealKeys(Stream.concat(keys.stream(), Stream.of(next)).toList());
    }

    /** Returns a copy that encrypts with one of its keys. This is the second step of a rotation. */
    public SealKeys encryptingWith(SealKey next) {
        return new SealKeys(
                Stream.concat(Stream.of(next), keys.stream()).distinct().toList());
    }

    /** Returns a copy in which only the current key is valid for rows after a revision. This ends a rotation. */
    public SealKeys retiredAt(long revision) {
        return new SealKeys(keys.stream()
                .map(key -> key.equals(current()) ? key : key.retiredAt(revision))
                .toList());
    }

    /** Returns another master's keys, followed by those that only this one has, retired: no key is ever lost. */
    public SealKeys replacedBy(SealKeys other) {
        Stream<SealKey> missing =
                keys.stream().filter(key -> other.named(key.id()).isEmpty()).map(key -> key.retiredAt(0));
        return new SealKeys(Stream.concat(other.keys.stream(), missing).toList());
    }

    /** Returns a text without secrets that is equal on masters that encrypt with, and accept, the same keys. */
    public String version() {
        return keys.stream()
                .filter(key -> key.lastRevision() == Long.MAX_VALUE)
                .map(SealKey::id)
                .collect(Collectors.joining(" "));
    }

    /** The key that encrypts. */
    public SealKey current() {
        return keys.getFirst();
    }

    /** The key with an id. */
    public Optional<SealKey> named(String id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst();
    }

    /** The keys as text, to be wrapped or kept in a file of mode 0600. */
    public String pem() {
        return keys.stream().map(SealKeys::block).collect(Collectors.joining());
    }

    /** Reads what {@link #pem} wrote; other blocks in the text are skipped. */
    public static SealKeys parse(String pem) {
        return new SealKeys(
                PemCodec.blocks(pem, LABEL).stream().map(SealKeys::key).toList());
    }

    private static String block(SealKey key) {
        ByteBuffer content = ByteBuffer.allocate(STORED_BYTES)
                .put(HexFormat.of().parseHex(key.id()))
                .put(key.secret().getEncoded())
                .putLong(key.lastRevision());
        return PemCodec.text(LABEL, content.array());
    }

    private static SealKey key(byte[] content) {
        if (content.length != STORED_BYTES) {
            throw unreadable();
        }
        return new SealKey(
                HexFormat.of().formatHex(content, 0, SealKey.ID_BYTES),
                new SecretKeySpec(content, SealKey.ID_BYTES, SealKey.KEY_BYTES, "AES"),
                ByteBuffer.wrap(content).getLong(STORED_BYTES - Long.BYTES));
    }

    private static long distinctIds(List<SealKey> keys) {
        return keys.stream().map(SealKey::id).distinct().count();
    }

    private static ProblemException unreadable() {
        return new ProblemException(new Problem.Failed(
                "seal_keys_unreadable",
                "Cannot read the cluster's sealing keys. Restore them from a backup or another master."));
    }
}
