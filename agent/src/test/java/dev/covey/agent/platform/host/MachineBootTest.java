package dev.covey.agent.platform.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MachineBootTest {

    @Test
    void anUpdateSinceTheBootNeedsAReboot(@TempDir Path root) throws IOException {
        assertThat(MachineBoot.rebootReason(root, Instant.EPOCH)).isEmpty();

        Path kernel =
                Files.createFile(Files.createDirectory(root.resolve("boot")).resolve("vmlinuz-6.1.0-30-amd64"));
        Files.setLastModifiedTime(kernel, FileTime.fromMillis(0));
        assertThat(MachineBoot.rebootReason(root, Instant.EPOCH.plusSeconds(1)))
                .get()
                .asString()
                .contains("Linux 6.1.0-30-amd64");
        assertThat(MachineBoot.rebootReason(root, Instant.MAX)).isEmpty();

        Files.createFile(Files.createDirectory(root.resolve("run")).resolve("reboot-required"));
        assertThat(MachineBoot.rebootReason(root, Instant.MAX)).isPresent();
    }
}
