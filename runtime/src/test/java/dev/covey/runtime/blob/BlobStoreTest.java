package dev.covey.runtime.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BlobStoreTest {

    private static final byte[] CONTENT = "what is to be kept".getBytes(StandardCharsets.UTF_8);
    private static final int LENGTH = CONTENT.length;

    @TempDir
    Path directory;

    private static String digest() throws Exception {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(CONTENT));
    }

    private static ByteBuffer part(int from, int to) {
        return ByteBuffer.wrap(CONTENT, from, to - from);
    }

    @Test
    void aPartialUploadResumesAfterARestart() throws Exception {
        assertThat(new BlobStore(directory).append(digest(), LENGTH, 0, part(0, 5)))
                .isEqualTo(5);
        BlobStore again = new BlobStore(directory);
        assertThat(again.receivedBytes(digest())).isEqualTo(5);
        assertThat(again.append(digest(), LENGTH, 3, part(3, 9))).isEqualTo(9);
        assertThat(again.append(digest(), LENGTH, 0, part(0, 4)))
                .as("once more")
                .isEqualTo(9);
        assertThat(again.find(digest())).isEmpty();
        assertThat(again.append(digest(), LENGTH, 9, part(9, LENGTH))).isEqualTo(LENGTH);
        assertThat(again.find(digest()).orElseThrow()).hasBinaryContent(CONTENT);
        assertThat(again.receivedBytes(digest())).isEqualTo(LENGTH);
    }

    @Test
    void aWrongOffsetLengthOrDigestIsRefused() throws Exception {
        BlobStore blobs = new BlobStore(directory);
        assertThatThrownBy(() -> blobs.append(digest(), LENGTH, 3, part(3, 9))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> blobs.append(digest(), 4, 0, part(0, 5))).isInstanceOf(IOException.class);
        blobs.append(digest(), LENGTH, 0, part(1, 2));
        assertThatThrownBy(() -> blobs.append(digest(), LENGTH, 1, part(1, LENGTH)))
                .hasMessageContaining("digest");
        assertThat(blobs.receivedBytes(digest())).as("it must come again").isZero();
    }

    @Test
    void unreferencedBlobsAreDeleted() throws Exception {
        BlobStore blobs = new BlobStore(directory);
        blobs.append(digest(), LENGTH, 0, part(0, LENGTH));
        blobs.append("0".repeat(64), LENGTH, 0, part(0, 3));
        blobs.keepOnly(Set.of(digest()));
        assertThat(blobs.receivedBytes("0".repeat(64))).isZero();
        blobs.keepOnly(Set.of());
        assertThat(blobs.find(digest())).isEmpty();
    }
}
