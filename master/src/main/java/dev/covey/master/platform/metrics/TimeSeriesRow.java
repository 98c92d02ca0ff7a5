package dev.covey.master.platform.metrics;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Four hours of one resource's measurements, in the disk row {@code z/metrics/BLOCK/ID}. Blocks are counted from 1970.
 * Longer blocks would cost more to rewrite, and shorter blocks would fill etcd's index. Not thread-safe.
 */
final class TimeSeriesRow {
    static final String PREFIX = DiskRows.PREFIX + "metrics/";
    static final int BLOCK_SECONDS = 4 * 3600;

    final int stepSeconds;

    /** The average of each step since the start of the block, by name; NaN for a step without a measurement. */
    final Map<String, float[]> series = new TreeMap<>();

    TimeSeriesRow(int stepSeconds) {
        this.stepSeconds = stepSeconds;
    }

    static long blockOf(long second) {
        return Math.floorDiv(second, BLOCK_SECONDS);
    }

    static String key(long block, String resource) {
        return PREFIX + "%08x/".formatted(block) + resource;
    }

    /** Sets the average of the step that contains a time of this block. */
    void set(String name, long second, double average) {
        int step = Math.floorMod(second, BLOCK_SECONDS) / stepSeconds;
        float[] old = series.getOrDefault(name, new float[0]);
        float[] values = Arrays.copyOf(old, Math.max(old.length, step + 1));
        Arrays.fill(values, old.length, values.length, Float.NaN);
        values[step] = (float) average;
        series.put(name, values);
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeShort(stepSeconds);
            for (var each : series.entrySet()) {
                out.writeUTF(each.getKey());
                out.writeShort(each.getValue().length);
                for (float value : each.getValue()) {
                    out.writeFloat(value);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static Optional<TimeSeriesRow> read(Store store, StoreView view, String key) {
        return store.readDisk(view, KeyRange.single(Bytes.of(key)))
                .findFirst()
                .map(row -> decode(StoreRow.of(row).value()));
    }

    private static TimeSeriesRow decode(byte[] bytes) {
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            TimeSeriesRow row = new TimeSeriesRow(in.readUnsignedShort());
            while (in.available() > 0) {
                String name = in.readUTF();
                float[] values = new float[in.readUnsignedShort()];
                for (int i = 0; i < values.length; i++) {
                    values[i] = in.readFloat();
                }
                row.series.put(name, values);
            }
            return row;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
