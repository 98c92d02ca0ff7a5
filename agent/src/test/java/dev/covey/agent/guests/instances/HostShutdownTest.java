package dev.covey.agent.guests.instances;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Item;
import java.util.List;
import org.junit.jupiter.api.Test;

final class HostShutdownTest extends ReconcilerFixture {

    private List<String> shutDown() {
        Item item = item(true);
        want(item.toBuilder()
                .setInstance(item.getInstance().toBuilder().setShutdownSeconds(600))
                .build());
        engine.containers.put("a", new InstanceEngine.Container("c", true, 0));
        try (TaskRunner tasks = new TaskRunner("test")) {
            return new HostShutdown(desired, _ -> engine, marks, runs, tasks, clock).run();
        }
    }

    @Test
    void anInstanceIsKilledInTimeWhateverItsOwnTimeout() {
        assertThat(shutDown()).isEmpty();
        assertThat(engine.stopSeconds).isEqualTo(240);
    }

    @Test
    void anEngineThatFailsIsReported() {
        engine.error = "Podman is broken.";
        assertThat(shutDown()).containsExactly("Instance 'a' was not shut down. Podman is broken.");
    }

    @Test
    void anEngineThatDoesNothingIsReported() {
        engine.ignoresStops = true;
        assertThat(shutDown()).containsExactly("Instance 'a' was not shut down. Its engine has not stopped it.");
    }
}
