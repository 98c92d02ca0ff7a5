package dev.covey.runtime.keyspace;

import java.util.zip.CRC32C;

/**
 * One version of one key.
 *
 * @param createRevision the revision that created the key
 * @param modRevision the revision that wrote this version
 * @param version 1 for the put that created the key, one more with each put
 */
public record KeyValue(Bytes key, Bytes value, long createRevision, long modRevision, long version) {

    /** Stands for a value that this member cannot decrypt or that is forged. It is compared by identity. */
    public static final Bytes UNREADABLE = Bytes.of("unreadable");

    static final int OBJECT_BYTES = 128;

    /** Returns what the event of a deletion carries: the key and the revision. */
    public static KeyValue deleted(Bytes key, long revision) {
        return new KeyValue(key, Bytes.EMPTY, 0, revision, 0);
    }

    /** Returns the CRC-32C of a key and its value. */
    public static int checksum(Bytes key, Bytes value) {
        CRC32C crc = new CRC32C();
        crc.update(key.shared());
        crc.update(value.shared());
        return (int) crc.getValue();
    }

    /** Returns false if the value is {@link #UNREADABLE}. */
    @SuppressWarnings("ReferenceEquality")
    public boolean isReadable() {
        return value != UNREADABLE;
    }

    long heapBytes() {
        return (long) OBJECT_BYTES + key.length() + value.length();
    }

    long hash() {
        return modRevision * Integer.toUnsignedLong(checksum(key, value));
    }

    long keyHash() {
        return modRevision * Integer.toUnsignedLong(checksum(key, Bytes.EMPTY));
    }

    /** Key, revision and length; never the value, which may be secret. */
    @Override
    public String toString() {
        return "%s@%d v%d (%d bytes)".formatted(key, modRevision, version, value.length());
    }
}
