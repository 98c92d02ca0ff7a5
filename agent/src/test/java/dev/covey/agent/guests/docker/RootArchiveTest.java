package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RootArchiveTest {
    @ParameterizedTest
    @ValueSource(longs = {1, (8L << 30) - 1, 8L << 30, 1L << 40})
    void aLayerKeepsItsSize(long bytes) throws IOException {
        var layer = new RootArchive.ImageLayer(InputStream::nullInputStream, bytes, "a".repeat(64));

        try (InputStream archive = new RootArchive(List.of(layer), "", Json.object()).open()) {
            assertThat(new TarArchiveInputStream(archive).getNextEntry().getSize())
                    .isEqualTo(bytes);
        }
    }
}
