package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.agent.guests.network.HostPrograms;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DockerClientWarmupTest {

    @TempDir
    Path directory;

    private int rehearsed(Path socket) {
        HostsFiles files = new HostsFiles("n", directory.resolve("names"));
        try (TaskRunner tasks = new TaskRunner("test")) {
            HostPrograms programs = new HostPrograms("");
            VolumeStore volumes =
                    new VolumeStore("node", socket.resolveSibling("volumes"), programs, IdGenerator.secure());
            var storage = new DockerEngine.Storage(
                    socket.resolveSibling("containers"), volumes, new VolumeMounts(volumes, programs, tasks));
            return DockerClientWarmup.run(socket, files, storage, tasks, Clock.system());
        }
    }

    @Test
    void theWarmupSendsARequestWithoutAnEngineAndLeavesNoFile() {
        assertThat(rehearsed(directory.resolve("rehearsal.sock"))).isEqualTo(1);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void theWarmupIsSkippedIfItsSocketCannotBeCreated() {
        assertThat(rehearsed(directory.resolve("none/rehearsal.sock"))).isZero();
    }
}
