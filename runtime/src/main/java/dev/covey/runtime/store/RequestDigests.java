package dev.covey.runtime.store;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeyValue;
import dev.covey.runtime.keyspace.KvTransaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Gatherers;

/**
 * Keeps eight bytes of each request id that has left the {@link RequestLog}, so that a late retry is still recognized.
 * Each row holds the sorted digests of one batch, and its key is a sequence number.
 */
final class RequestDigests {

    /** With full rows, these are 524,288 ids in 4 MiB. */
    static final int MAX_ROWS = 128;

    private static final int MAX_PER_ROW = 4096;
    private static final String PREFIX = "~request-digests/";
    private static final KeyRange ALL = KeyRange.prefix(Bytes.of(PREFIX));

    private RequestDigests() {}

    /** Returns whether the log once had a row with this key. */
    static boolean contains(KeySpace keys, Bytes request) {
        long digest = RequestId.fingerprint(request.shared());
        return keys.list(ALL).stream()
                .anyMatch(row -> holds(ByteBuffer.wrap(row.value().shared()), digest));
    }

    private static boolean holds(ByteBuffer sorted, long digest) {
        int low = 0;
        int high = sorted.limit() / Long.BYTES;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long found = sorted.getLong(middle * Long.BYTES);
            if (found == digest) {
                return true;
            } else if (found < digest) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return false;
    }

    /** Returns the rows, oldest first. */
    static List<KeyValue> rows(KeySpace keys) {
        return keys.list(ALL);
    }

    /** Returns the writes that add these rows of the log. */
    static List<KvTransaction.Write> add(KeySpace keys, List<KeyValue> requests) {
        List<KeyValue> rows = rows(keys);
        long number = rows.isEmpty()
                ? 0
                : HexFormat.fromHexDigitsToLong(rows.getLast().key().utf8().substring(PREFIX.length()));
        List<KvTransaction.Write> writes = new ArrayList<>();
        for (List<KeyValue> batch :
                requests.stream().gather(Gatherers.windowFixed(MAX_PER_ROW)).toList()) {
            ByteBuffer digests = ByteBuffer.allocate(batch.size() * Long.BYTES);
            batch.stream()
                    .mapToLong(request -> RequestId.fingerprint(request.key().shared()))
                    .sorted()
                    .forEach(digests::putLong);
            number++;
            writes.add(new KvTransaction.Write(
                    Bytes.of(PREFIX + HexFormat.of().toHexDigits(number)), Bytes.wrap(digests.array())));
        }
        return writes;
    }
}
