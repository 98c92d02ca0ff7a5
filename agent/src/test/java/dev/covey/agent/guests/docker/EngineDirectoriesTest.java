package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

final class EngineDirectoriesTest {

    @Test
    void theSystemsContainerdHasTheLayersOnlyIfDockerUsesItsStore(@TempDir Path root) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(root.resolve("containerd"), """
                        #!/bin/sh
                        printf "version = 3\\nroot = '/srv/containerd'\\n[plugins]\\n  root = '/other'\\n"
                        """), PosixFilePermissions.fromString("rwx------"));
        var programs = new HostPrograms(root.toString());
        JsonNode store =
                Json.readTree(Json.utf8("{\"DriverStatus\": [[\"driver-type\", \"io.containerd.snapshotter.v1\"]]}"));
        assertThat(EngineDirectories.ofDocker(root, store, programs))
                .isEqualTo(new EngineDirectories(root, Path.of("/srv/containerd")));
        assertThat(EngineDirectories.ofDocker(root, Json.object(), programs).layers())
                .isEqualTo(root);
    }
}
