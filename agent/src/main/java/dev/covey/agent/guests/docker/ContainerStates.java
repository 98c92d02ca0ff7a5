package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceEngine.Container;
import dev.covey.model.guests.InstanceExit;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Reads the states of one node's containers from the engine. Thread-safe; blocks. */
record ContainerStates(String node, OwnDisks disks) {
    private static final int ATTEMPTS = 5;

    /** Returns the containers by the ids of their instances. */
    Map<String, Container> list(DockerConnection docker) throws IOException {
        // The engine refuses if a container is deleted while it is listed or inspected.
        for (int attempt = 1; ; attempt++) {
            try {
                return listOnce(docker);
            } catch (EngineRequest.Refused e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private Map<String, Container> listOnce(DockerConnection docker) throws IOException {
        Map<String, Container> all = new HashMap<>();
        for (JsonNode each : docker.containersOf(node).query("all", true).json()) {
            String id = each.required("Id").asString();
            String instance = DockerEngine.instanceOf(each);
            // The engine pauses a container while it takes a snapshot.
            String state = each.path("State").asString("");
            boolean running = state.equals("running") || state.equals("paused");
            Container container = running || disks.isUnavailable(instance)
                    ? new Container(id, running, running ? 0 : -1)
                    : exited(docker, id);
            all.put(
                    instance,
                    container.declaring(ContainerRoots.anonymousVolumes(each).keySet().stream()
                            .map(path -> "/" + path)
                            .toList()));
        }
        return all;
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
