package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.volumes.VolumeReconciler;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.model.elastic.ForeignApplication;
import dev.covey.model.elastic.ForeignApplication.ForeignContainer;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.FindCompose;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.TakeOverCompose;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Finds an application that runs under Compose on this machine, and copies its data into volumes. It only reads the
 * originals, and deletes none of them.
 */
public final class ComposeTasks {
    private static final String LABELS = "com.docker.compose.";
    private static final Duration VOLUMES_READY_WITHIN = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** A database that is killed loses nothing, but would start with a recovery. */
    private static final int MIN_STOP_SECONDS = 10;

    private final Supplier<List<DockerConnection.Connector>> engines;
    private final DesiredState desired;
    private final DockerEngine.Storage storage;
    private final Clock clock;

    ComposeTasks(
            Supplier<List<DockerConnection.Connector>> engines,
            DesiredState desired,
            DockerEngine.Storage storage,
            Clock clock) {
        this.engines = engines;
        this.desired = desired;
        this.storage = storage;
        this.clock = clock;
    }

    /** Returns the tasks by the type of request. */
    public Map<NodeRequest.TaskCase, NodeTask> all() {
        return Map.of(
                NodeRequest.TaskCase.FIND_COMPOSE, this::find, NodeRequest.TaskCase.TAKE_OVER_COMPOSE, this::takeOver);
    }

    private List<DockerConnection> connections() {
        return engines.get().stream()
                .map(engine -> new DockerConnection(engine, clock))
                .toList();
    }

    private int find(NodeRequest request, NodeReplyStream reply) throws IOException {
        FindCompose asked = request.getFindCompose();
        Map<String, String> volumes = new TreeMap<>();
        // Docker's socket may lead to Podman.
        Map<String, ForeignContainer> containers = new LinkedHashMap<>();
        for (DockerConnection docker : connections()) {
            for (JsonNode volume : docker.request("GET", "/volumes").json().path("Volumes")) {
                if (asked.getVolumesList().contains(text(volume, "/Name"))) {
                    volumes.put(text(volume, "/Name"), text(volume, "/Mountpoint"));
                }
            }
            for (JsonNode entry : docker.containers(DockerConnection.Listed.ALL)) {
                boolean own = label(entry, "project").equals(asked.getProject());
                if (!entry.path("Labels").has(DockerEngine.NODE)
                        && (own || mounts(entry, "volume").values().stream().anyMatch(volumes::containsValue))) {
                    containers.put(text(entry, "/Id"), describe(entry, own));
                }
            }
        }
        reply.output(Json.bytes(new ForeignApplication(List.copyOf(containers.values()), volumes)));
        return 0;
    }

    private static ForeignContainer describe(JsonNode entry, boolean ofProject) {
        return new ForeignContainer(
                text(entry, "/Id"),
                text(entry, "/Names/0").replaceFirst("^/", ""),
                ofProject && !label(entry, "oneoff").equalsIgnoreCase("true") ? label(entry, "service") : "",
                text(entry, "/State").matches("running|restarting|paused"),
                mounts(entry, "volume"),
                mounts(entry, "bind"),
                entry.path("Ports")
                        .valueStream()
                        .map(port -> port.path("PublicPort").asInt(0))
                        .toList());
    }

    private static Map<String, String> mounts(JsonNode entry, String type) {
        return entry.path("Mounts")
                .valueStream()
                .filter(mount -> text(mount, "/Type").equals(type))
                .collect(Collectors.toMap(
                        mount -> text(mount, "/Destination"), mount -> text(mount, "/Source"), (first, _) -> first));
    }

    private static String label(JsonNode entry, String name) {
        return entry.path("Labels").path(LABELS + name).asString("");
    }

    private static String text(JsonNode node, String pointer) {
        return node.at(pointer).asString("");
    }

    private int takeOver(NodeRequest request, NodeReplyStream reply) throws IOException {
        TakeOverCompose asked = request.getTakeOverCompose();
        reply.begun();
        Map<VolumeItem, String> sources = new LinkedHashMap<>();
        for (var source : asked.getSourcesMap().entrySet()) {
            sources.put(awaitVolume(source.getKey()), source.getValue());
        }

        Map<String, DockerConnection> stopped = new LinkedHashMap<>();
        try {
            for (String container : asked.getContainersList()) {
                for (DockerConnection docker : connections()) {
                    stop(docker, container, stopped);
                }
            }
            for (var source : sources.entrySet()) {
                storage.mounts()
                        .overwrite(source.getKey(), VolumeFiller.archiveOf(storage.mounts(), source.getValue(), ""));
            }
            if (reply.isDisconnected()) {
                throw new IOException("The deploy was cancelled.");
            }
        } catch (IOException | RuntimeException e) {
            for (String container : List.copyOf(stopped.keySet()).reversed()) {
                Objects.requireNonNull(stopped.get(container))
                        .request("POST", "/containers/" + container + "/start")
                        .send();
            }
            throw new IOException("%s The containers under Compose run again.".formatted(TaskException.reason(e)), e);
        }
        return 0;
    }

    private VolumeItem awaitVolume(String id) throws IOException {
        long since = clock.nanos();
        while (clock.since(since).compareTo(VOLUMES_READY_WITHIN) < 0) {
            Optional<VolumeItem> volume = desired.get(VolumeReconciler.PREFIX + id)
                    .map(Item::getVolume)
                    .filter(item -> !item.getCreate()
                            && item.getInstance().isEmpty()
                            && storage.volumes().isReady(item));
            if (volume.isPresent()) {
                return volume.get();
            }
            TaskRunner.pause(POLL_INTERVAL);
        }
        throw new IOException("A new volume is not ready on this worker. The containers under Compose still run.");
    }

    /** Stops a container if it runs in this engine, and notes that. */
    private static void stop(DockerConnection docker, String id, Map<String, DockerConnection> stopped)
            throws IOException {
        String path = "/containers/" + id;
        try {
            JsonNode container = docker.request("GET", path + "/json").json();
            if (!container.at("/State/Running").asBoolean(false)) {
                return;
            }
            // Docker would start it again with the machine, on its old data and the project's ports.
            if (text(container, "/HostConfig/RestartPolicy/Name").equals("always") && !docker.isPodman()) {
                docker.request("POST", path + "/update")
                        .body(Map.of("RestartPolicy", Map.of("Name", "unless-stopped")))
                        .send();
            }
            int seconds = Math.max(
                    MIN_STOP_SECONDS, container.at("/Config/StopTimeout").asInt(0));
            stopped.put(id, docker);
            docker.request("POST", path + "/stop")
                    .query("t", seconds)
                    .timeout(EngineRequest.TIMEOUT.plusSeconds(seconds))
                    .send();
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(404); // it is in the other engine, or gone
        }
    }
}
