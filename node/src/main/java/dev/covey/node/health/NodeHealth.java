package dev.covey.node.health;

import dev.covey.model.ProblemException;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.json.Json;
import dev.covey.runtime.net.UnixSocket;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The health that a running node reports to local commands. It holds no secret.
 *
 * @param master the id of the master that confirms its heartbeats; empty if none does
 * @param disconnected why its last session ended
 * @param duplicate why the cluster refuses it as a copy of another machine; empty if it does not
 * @param database why its etcd does not run; empty if it does, and on a worker
 */
public record NodeHealth(
        String master, String disconnected, String duplicate, String database, List<HostAlert> alerts) {

    private static final int LARGEST = 64 << 10;

    /** Asks the process; returns empty if it has no socket or does not answer in time. */
    public static Optional<NodeHealth> ask(Path socket, Duration timeout) {
        try (Socket connection = UnixSocket.open(socket, Math.toIntExact(timeout.toMillis()))) {
            JsonNode json = Json.readObject(connection.getInputStream().readNBytes(LARGEST));
            List<HostAlert> alerts = json.path("alerts").properties().stream()
                    .flatMap(alert ->
                            HostAlert.parse(alert.getKey(), alert.getValue().asString("")).stream())
                    .toList();
            return Optional.of(new NodeHealth(
                    json.path("master").asString(""),
                    json.path("disconnected").asString(""),
                    json.path("duplicate").asString(""),
                    json.path("database").asString(""),
                    alerts));
        } catch (IOException | ProblemException e) {
            return Optional.empty();
        }
    }

    byte[] toBytes() {
        ObjectNode json = Json.object()
                .put("master", master)
                .put("disconnected", disconnected)
                .put("duplicate", duplicate)
                .put("database", database);
        ObjectNode texts = json.putObject("alerts");
        alerts.forEach(alert -> texts.put(alert.cause().code(), alert.text()));
        return Json.bytes(json);
    }
}
