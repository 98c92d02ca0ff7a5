package dev.covey.agent.guests.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.agent.guests.logs.LogArchive;
import dev.covey.agent.guests.network.HostsFiles;
import dev.covey.agent.guests.volumes.VolumeMounts;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EngineProbeTest {
    @Test
    void anEngineThatDoesNotAnswerDegradesItsNodeWhileItIsNeeded(@TempDir Path directory) {
        var programs = new HostPrograms("");
        try (var tasks = new TaskRunner("test");
                var host = new HostState(programs, tasks, Clock.system())) {
            var volumes = new VolumeStore("n", directory.resolve("volumes"), programs, IdGenerator.secure());
            var engine = new DockerEngine(
                    "n",
                    directory.resolve("unused"),
                    new HostsFiles("n", directory.resolve("names")),
                    new LogArchive(directory.resolve("logs"), Clock.system()),
                    new DockerEngine.Storage(
                            directory.resolve("own"), volumes, new VolumeMounts(volumes, programs, tasks)),
                    Map.of(EngineChoice.VARIABLE, "unix://" + directory.resolve("gone")),
                    host,
                    Clock.system());
            assertThat(engine.isUsable()).isTrue();

            engine.setNeeded(true);

            await().atMost(Duration.ofMinutes(1)).until(() -> !engine.isUsable());
            assertThat(host.alerts())
                    .singleElement()
                    .extracting(HostAlert::text)
                    .asString()
                    .contains("engine does not answer");

            engine.setNeeded(false);

            assertThat(engine.isUsable()).isTrue();
            assertThat(host.alerts()).isEmpty();
        }
    }
}
