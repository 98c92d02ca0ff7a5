package dev.covey.runtime.keyspace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeySpaceTest {

    private static List<KvTransaction.Write> put(String key, String value) {
        return List.of(new KvTransaction.Write(Bytes.of(key), Bytes.of(value)));
    }

    private final KeySpace keys = KeySpace.EMPTY
            .apply(put("a", "1"))
            .apply(put("b", "2"))
            .apply(put("a", "3"))
            .apply(put("c", "4"))
            .apply(List.of(new KvTransaction.Write(Bytes.of("b"), null)));

    @Test
    void theHashDependsOnContentAndNotOnHistory() {
        KeySpace loaded = KeySpace.of(keys.revision(), keys.list(KeyRange.all()));
        assertThat(loaded.hash()).isEqualTo(keys.hash());
        assertThat(loaded.heapBytes()).isEqualTo(keys.heapBytes());
        assertThat(keys.apply(put("d", "x")).hash())
                .isNotEqualTo(keys.apply(put("d", "y")).hash());
    }

    @Test
    void theHistoryIsBoundedByBytes() {
        KeySpace many = keys;
        List<KvTransaction.Write> megabyte = put("big", "x".repeat(1 << 20));
        for (int i = 0; i < 40; i++) {
            many = many.apply(megabyte);
        }
        assertThat(many.commitsAfter(many.floor(), KeyRange.all(), 100)).hasSize(15);
        assertThat(keys.commitsAfter(1, KeyRange.all(), 100)).hasSize(5);
    }

    @Test
    void aSnapshotRoundTripsAndIsRefusedIfItsLengthIsWrong() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotCodec.write(keys, new DataOutputStream(out));
        byte[] original = out.toByteArray();
        assertThat(read(original).revision()).isEqualTo(keys.revision());
        assertThat(read(original).list(KeyRange.all())).isEqualTo(keys.list(KeyRange.all()));
        for (int length = 0; length <= original.length; length++) {
            byte[] wrong = Arrays.copyOf(original, length == original.length ? length + 1 : length);
            assertThatThrownBy(() -> read(wrong)).isInstanceOf(IOException.class);
        }
    }

    @Test
    void theFormatOfBackupsStaysReadable() throws IOException {
        String hex = "%016x%08x%08x61%08x31%016x%016x%016x".formatted(7, 1, 1, 1, 2, 5, 3);
        assertThat(read(HexFormat.of().parseHex(hex)).list(KeyRange.all()))
                .containsExactly(new KeyValue(Bytes.of("a"), Bytes.of("1"), 2, 5, 3));
    }

    private static KeySpace read(byte[] bytes) throws IOException {
        return SnapshotCodec.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    }
}
