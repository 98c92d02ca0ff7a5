package dev.covey.agent.guests.archives;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

final class ArchiveCompressorTest {
    @Test
    void compressesAgainAfterDataThatDoesNotGetSmaller() throws IOException {
        byte[] noise = new byte[2 << 20];
        new Random(1).nextBytes(noise);
        byte[] archive = Arrays.copyOf(noise, 24 << 20);
        var compressed = new ByteArrayOutputStream();

        try (var gzip = new ArchiveCompressor(compressed)) {
            for (int offset = 0; offset < archive.length; offset += ArchiveFormat.BLOCK_BYTES) {
                gzip.write(archive, offset, ArchiveFormat.BLOCK_BYTES);
            }
        }

        assertThat(compressed.size()).isBetween(15 << 20, 17 << 20);
        assertThat(Arrays.mismatch(
                        new GZIPInputStream(new ByteArrayInputStream(compressed.toByteArray())).readAllBytes(),
                        archive))
                .isEqualTo(-1);
    }
}
