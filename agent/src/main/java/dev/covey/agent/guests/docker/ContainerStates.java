package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.guests.instances.InstanceEngine.Container;
import dev.covey.model.guests.InstanceExit;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Reads the states of one node's containers from the engine. Thread-safe; blocks. */
record ContainerStates(String node, OwnDisks disks, ContainerData data) {
    private static final int KILLED = 137;

    /** Returns the containers by the ids of their instances. */
    Map<String, Container> list(DockerConnection docker) throws IOException {
        return docker.readEach(node, Listed.ALL, (instance, entry) -> {
            String id = entry.required("Id").asString();
            boolean running = hasProcesses(entry.path("State").asString(""));
            Container container = running || disks.isUnavailable(instance)
                    ? new Container(id, running, running ? 0 : -1)
                    : exited(docker, id);
            return Optional.of(container.declaring(
                    data.describe(docker, instance, entry, !running && !disks.isUnavailable(instance))));
        });
    }

    /** The engine pauses a container for a snapshot. Podman calls one "stopping" for all of its grace period. */
    static boolean hasProcesses(String state) {
        return Set.of("running", "paused", "stopping").contains(state);
    }

    private static Container exited(DockerConnection docker, String container) throws IOException {
        JsonNode state = docker.request("GET", "/containers/" + container + "/json")
                .json()
                .required("State");
        int code = state.path("ExitCode").asInt(0);
        // Podman 5 never clears the flag, and sets it for any process of the container.
        return new Container(
                container,
                false,
                code,
                code == KILLED && state.path("OOMKilled").asBoolean(false)
                        ? InstanceExit.ExitReason.OUT_OF_MEMORY
                        : InstanceExit.ExitReason.EXITED);
    }
}
