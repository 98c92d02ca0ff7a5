package dev.covey.store.etcd;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.pki.RandomSource;
import dev.covey.pki.seal.GcmCipherPool;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.seal.SealKeys.SealKey;
import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.store.DatabaseVersion;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts the values in etcd and binds them to their keys, with AES-256-GCM (SP 800-38D) and keys that only masters
 * hold (decision 58). The rows that a witness needs are authenticated but not encrypted. Thread-safe.
 *
 * <p>A stored value is the key id (4 bytes), a random nonce (12), the content, the tag (16) and a CRC-32C (4). etcd's
 * file has no checksums; the CRC distinguishes a failing disk from a forgery, and a witness can verify the CRC.
 */
public final class RowCipher {

    private static final int NONCE_BYTES = 12;
    private static final int HEAD_BYTES = SealKey.ID_BYTES + NONCE_BYTES;
    private static final int TAG_BYTES = 16;
    private static final int OVERHEAD_BYTES = HEAD_BYTES + TAG_BYTES + Integer.BYTES;
    private static final Bytes CONTEXT = Bytes.of("covey row 1");

    /** The store's own rows, of which every commit writes one. */
    private static final Bytes RESERVED = Bytes.of("~");

    /** The nodes with their addresses and public keys, the active master, the epoch, and etcd's version. */
    private static final List<Bytes> FOR_WITNESSES = Stream.of(
                    Key.specPrefix(CoreKinds.NODE),
                    Key.statusPrefix(CoreKinds.NODE),
                    "k/",
                    "~claim",
                    "t/incarnation",
                    DatabaseVersion.ROW)
            .map(Bytes::of)
            .toList();

    private final Supplier<Optional<SealKeys>> keys;
    private final RandomSource random;
    private final GcmCipherPool ciphers = new GcmCipherPool();

    /**
     * Creates a cipher.
     *
     * @param keys asked for each value, because a rotation replaces them; empty on a witness
     */
    public RowCipher(Supplier<Optional<SealKeys>> keys, RandomSource random) {
        this.keys = keys;
        this.random = random;
    }

    /** Returns the {@link SealKeys#version} of the keys; empty on a witness. */
    public String version() {
        return keys.get().map(SealKeys::version).orElse("");
    }

    /** Returns a value as it is stored. Only masters may call this. */
    byte[] seal(Bytes row, Bytes value) {
        SealKey key = keys.get().orElseThrow().current();
        byte[] stored = ByteBuffer.allocate(value.length() + OVERHEAD_BYTES)
                .put(HexFormat.of().parseHex(key.id()))
                .put(random.bytes(NONCE_BYTES))
                .put(value.shared())
                .array();
        int clear = clearBytes(row, stored);
        try {
            ciphers.use(cipher -> prepare(cipher, Cipher.ENCRYPT_MODE, key, row, stored)
                    .doFinal(stored, clear, HEAD_BYTES + value.length() - clear, stored, clear));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
        ByteBuffer.wrap(stored).putInt(stored.length - Integer.BYTES, checksum(row, stored));
        return stored;
    }

    /** Returns whether a stored value matches its checksum. */
    static boolean isIntact(Bytes row, byte[] stored) {
        return stored.length >= OVERHEAD_BYTES
                && ByteBuffer.wrap(stored).getInt(stored.length - Integer.BYTES) == checksum(row, stored);
    }

    /**
     * Returns a stored value's content, or {@link KeyValue#UNREADABLE} if it is forged or, on a witness, encrypted.
     *
     * @param revision the revision that wrote it
     * @throws CorruptValueException if the masters use a key that this one lacks. It must not take their rows for
     *     forged ones.
     */
    Bytes open(Bytes row, byte[] stored, long revision) {
        if (!isIntact(row, stored)) {
            return KeyValue.UNREADABLE;
        }
        Optional<SealKeys> held = keys.get();
        if (held.isEmpty()) {
            return isForWitnesses(row) ? content(stored) : KeyValue.UNREADABLE;
        }
        Optional<SealKey> key = held.get().named(HexFormat.of().formatHex(stored, 0, SealKey.ID_BYTES));
        if (key.isEmpty() && row.startsWith(RESERVED)) {
            throw new CorruptValueException(row, "is encrypted with a key that this master does not have");
        }
        return key.filter(known -> revision <= known.lastRevision())
                .map(valid -> decrypt(valid, row, stored))
                .orElse(KeyValue.UNREADABLE);
    }

    private Bytes decrypt(SealKey key, Bytes row, byte[] stored) {
        int clear = clearBytes(row, stored);
        try {
            byte[] plain = ciphers.use(cipher -> prepare(cipher, Cipher.DECRYPT_MODE, key, row, stored)
                    .doFinal(stored, clear, stored.length - Integer.BYTES - clear));
            return isForWitnesses(row) ? content(stored) : Bytes.wrap(plain);
        } catch (AEADBadTagException e) {
            return KeyValue.UNREADABLE;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** Initializes a cipher, and authenticates the row's key and the part of the value that is not encrypted. */
    private static Cipher prepare(Cipher cipher, int mode, SealKey key, Bytes row, byte[] stored)
            throws GeneralSecurityException {
        cipher.init(mode, key.secret(), new GCMParameterSpec(TAG_BYTES * 8, stored, SealKey.ID_BYTES, NONCE_BYTES));
        cipher.updateAAD(CONTEXT.shared());
        cipher.updateAAD(ByteBuffer.allocate(Integer.BYTES).putInt(row.length()).array());
        cipher.updateAAD(row.shared());
        cipher.updateAAD(stored, 0, clearBytes(row, stored));
        return cipher;
    }

    private static int clearBytes(Bytes row, byte[] stored) {
        return isForWitnesses(row) ? stored.length - TAG_BYTES - Integer.BYTES : HEAD_BYTES;
    }

    private static boolean isForWitnesses(Bytes row) {
        for (Bytes prefix : FOR_WITNESSES) {
            if (row.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    private static Bytes content(byte[] stored) {
        return Bytes.wrap(Arrays.copyOfRange(stored, HEAD_BYTES, stored.length - TAG_BYTES - Integer.BYTES));
    }

    private static int checksum(Bytes row, byte[] stored) {
        CRC32C crc = new CRC32C();
        crc.update(row.shared());
        crc.update(stored, 0, stored.length - Integer.BYTES);
        return (int) crc.getValue();
    }
}
