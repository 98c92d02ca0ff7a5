package dev.covey.runtime.keyspace;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Serializes a key space without its history, for backups. The format has no checksum because the backup's
 * authenticated encryption detects damage.
 */
public final class SnapshotCodec {

    private SnapshotCodec() {}

    /** Writes all keys; the caller flushes the stream. */
    public static void write(KeySpace keys, DataOutputStream out) throws IOException {
        List<KeyValue> all = keys.list(KeyRange.all());
        out.writeLong(keys.revision());
        out.writeInt(all.size());
        for (KeyValue kv : all) {
            writeRow(kv.key(), kv.value(), out);
            out.writeLong(kv.createRevision());
            out.writeLong(kv.modRevision());
            out.writeLong(kv.version());
        }
    }

    /**
     * Reads what {@link #write} wrote, to the end of the stream.
     *
     * @throws IOException also if the stream is too short or too long
     */
    public static KeySpace read(DataInputStream in) throws IOException {
        long revision = in.readLong();
        List<KeyValue> all = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            all.add(new KeyValue(bytes(in), bytes(in), in.readLong(), in.readLong(), in.readLong()));
        }
        if (in.read() >= 0) {
            throw new IOException("data follows the end of the snapshot");
        }
        return KeySpace.of(revision, all);
    }

    /** Writes disk rows, one at a time, and a mark for their end. */
    public static void writeDiskRows(DiskRows rows, DataOutputStream out) throws IOException {
        try {
            rows.forEach((key, value) -> {
                try {
                    out.writeBoolean(true);
                    writeRow(key, value, out);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        out.writeBoolean(false);
    }

    /** Reads what {@link #writeDiskRows} wrote, and returns the number of rows. */
    public static long readDiskRows(DataInputStream in, BiConsumer<Bytes, Bytes> consumer) throws IOException {
        long count = 0;
        for (; in.readBoolean(); count++) {
            consumer.accept(bytes(in), bytes(in));
        }
        return count;
    }

    private static void writeRow(Bytes key, Bytes value, DataOutputStream out) throws IOException {
        for (Bytes bytes : List.of(key, value)) {
            out.writeInt(bytes.length());
            out.write(bytes.shared());
        }
    }

    private static Bytes bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0) {
            throw new IOException("the snapshot has a negative length");
        }
        return Bytes.wrap(in.readNBytes(length));
    }
}
