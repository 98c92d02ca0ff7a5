package dev.covey.runtime.store;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.StoredJson;
import dev.covey.runtime.keyspace.KeyValue;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;

/**
 * A key and its value in the store, with their revisions.
 *
 * @param value must not be modified
 * @param createRevision the revision that created the row
 * @param modRevision the revision that wrote this value
 * @param version starts at 1 and is incremented by each put
 */
@SuppressWarnings("ArrayRecordComponent") // the bytes are shared with the store, not copied
public record StoreRow(String key, byte[] value, long createRevision, long modRevision, long version) {

    /** Converts a key-value pair to a row. */
    public static StoreRow of(KeyValue kv) {
        return new StoreRow(kv.key().utf8(), kv.value().shared(), kv.createRevision(), kv.modRevision(), kv.version());
    }

    /**
     * Decodes the value as a stored record.
     *
     * @throws UnreadableRowException if that is impossible
     */
    public <T> T decode(Class<T> type) {
        return decodeWith(json -> StoredJson.read(json, type));
    }

    /** Like {@link #decode}, for a value that is a decimal number. */
    public long decodeNumber() {
        return decodeWith(digits -> {
            try {
                return Long.parseLong(new String(digits, StandardCharsets.UTF_8));
            } catch (NumberFormatException e) {
                throw new ProblemException(new Problem.Invalid("content", "must be a whole number."));
            }
        });
    }

    /** Like {@link #decode}, with a decoder that fails with a {@link ProblemException}. */
    public <T> T decodeWith(Function<byte[], T> decoder) {
        try {
            return decoder.apply(value);
        } catch (ProblemException e) {
            throw new UnreadableRowException(this, decoder, e.problem().message());
        }
    }

    /** Returns the last segment of the key, which is the resource id. */
    public String id() {
        return id(key);
    }

    static String id(String key) {
        return key.substring(key.lastIndexOf('/') + 1);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StoreRow row
                && key.equals(row.key)
                && modRevision == row.modRevision
                && createRevision == row.createRevision
                && version == row.version
                && Arrays.equals(value, row.value);
    }

    @Override
    public int hashCode() {
        return key.hashCode() * 31 + Long.hashCode(modRevision);
    }

    /** Key and revision; never the value, which may be secret. */
    @Override
    public String toString() {
        return key + "@" + modRevision;
    }
}
