package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.docker.DockerConnection.Listed;
import dev.covey.agent.guests.instances.InstanceEngine.Container;
import dev.covey.model.guests.InstanceExit;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the states of one node's containers from the engine. Thread-safe; blocks. */
record ContainerStates(String node, OwnDisks disks, ContainerData data) {
    /** Returns the containers by the ids of their instances. */
    Map<String, Container> list(DockerConnection docker) throws IOException {
        return docker.readEach(node, Listed.ALL, (instance, entry) -> {
            String id = entry.required("Id").asString();
            // The engine pauses a container while it takes a snapshot.
            String state = entry.path("State").asString("");
            boolean running = state.equals("running") || state.equals("paused");
            Container container = running || disks.isUnavailable(instance)
                    ? new Container(id, running, running ? 0 : -1)
                    : exited(docker, id);
            return Optional.of(container.declaring(
                    data.describe(docker, instance, entry, !running && !disks.isUnavailable(instance))));
        });
    }

    private static Container exited(DockerConnection docker, String container) throws IOException {
        JsonNode state = docker.request("GET", "/containers/" + container + "/json")
                .json()
                .required("State");
        return new Container(
                container,
                false,
                state.path("ExitCode").asInt(0),
                state.path("OOMKilled").asBoolean(false)
                        ? InstanceExit.ExitReason.OUT_OF_MEMORY
                        : InstanceExit.ExitReason.EXITED);
    }
}
