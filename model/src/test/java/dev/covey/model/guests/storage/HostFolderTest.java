package dev.covey.model.guests.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.model.cluster.nodes.AllowedFolders;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HostFolderTest {

    @ParameterizedTest
    @ValueSource(strings = {"/", "/etc", "/var", "/var/lib/covey/images", "/run/podman", "mnt", "/mnt/../etc", "/a:b"})
    void aWorkerCannotAllowItsSystem(String folder) {
        assertThatThrownBy(() -> AllowedFolders.checked(List.of(folder))).hasMessageContaining("outside the system");
    }

    @Test
    void aSourceBelongsToTheOutermostFolderThatHasIt() {
        List<String> allowed = AllowedFolders.checked(List.of("/mnt/media/films", "/mnt/media/"));

        assertThat(HostFolder.enclosing(allowed, "/mnt/media/films/new")).contains("/mnt/media");
        assertThat(HostFolder.enclosing(allowed, "/mnt/media-old")).isEmpty();
    }

    @Test
    void aMountCannotLeaveItsFolder() {
        assertThatThrownBy(() -> HostFolder.parse("/mnt/media/../../etc:/data")).hasMessageContaining("mounts such as");
    }
}
