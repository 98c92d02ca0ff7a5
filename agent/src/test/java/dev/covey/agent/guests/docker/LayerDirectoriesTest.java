package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LayerDirectoriesTest {

    @TempDir
    Path upper;

    @TempDir
    Path lower;

    @Test
    void anEmptyDirectoryKeepsItsOwnerAndMode() throws IOException {
        Path data = Files.createDirectories(lower.resolve("var/data"));
        Files.setAttribute(data, "unix:mode", 01750);

        var entry = new TarArchiveInputStream(archive("/var/data").orElseThrow()).getNextEntry();

        assertThat(entry.getName()).isEqualTo("var/data/");
        assertThat(entry.getMode() & 07777).isEqualTo(01750);
        assertThat((int) entry.getLongUserId()).isEqualTo(Files.getAttribute(data, "unix:uid"));
        assertThat(new TarArchiveInputStream(archive("/missing").orElseThrow()).getNextEntry())
                .isNull();
    }

    @Test
    void filesAndSymlinksAreLeftToTheEngine() throws IOException {
        Files.createDirectories(upper.resolve("data"));
        Files.createFile(Files.createDirectories(lower.resolve("data")).resolve("seed"));
        Files.createSymbolicLink(lower.resolve("link"), upper);

        assertThat(archive("/data")).isEmpty();
        assertThat(archive("/link/data")).isEmpty();
    }

    private Optional<InputStream> archive(String directory) throws IOException {
        return new LayerDirectories(List.of(upper, lower)).archiveIfEmpty(directory);
    }
}
