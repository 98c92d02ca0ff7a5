package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CompleteArchiveTest {

    private static byte[] archive(int files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = ContainerRoots.tarTo(bytes)) {
            for (int i = 0; i < files; i++) {
                tar.putArchiveEntry(new TarArchiveEntry("file" + i));
                tar.closeArchiveEntry();
            }
        }
        return bytes.toByteArray();
    }

    private static byte[] copy(byte[] archive) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (TarArchiveOutputStream tar = ContainerRoots.tarTo(bytes)) {
            ContainerRoots.append(new CompleteArchive(new ByteArrayInputStream(archive)), "", List.of(), _ -> {}, tar);
        }
        return bytes.toByteArray();
    }

    @Test
    void aCompleteArchivePasses() throws IOException {
        assertThat(copy(archive(2))).hasSameSizeAs(archive(2));
    }

    @Test
    void anArchiveWithoutFilesIsRefused() {
        assertThatThrownBy(() -> copy(archive(0))).hasMessageContaining("empty");
        assertThatThrownBy(() -> copy(new byte[0])).hasMessageContaining("empty");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 512, 1024})
    void anArchiveThatEndsEarlyIsRefused(int bytes) {
        assertThatThrownBy(() -> copy(Arrays.copyOf(archive(2), bytes))).hasMessageContaining("cut short");
    }
}
