package dev.covey.cli.command.elastic;

import dev.covey.cli.api.Api;
import dev.covey.cli.apply.HealthReports;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * Watches the first checks after an update has changed a load balancer's health check. The new check applies at once to
 * the running instances, so no roll-out tests it. Blocks.
 *
 * @param path of the service or cluster in the API
 * @param before its settings and state before the update
 */
record HealthCheckTrial(ApiClient client, String path, Api.Elastic before) {

    private static final List<String> SETTINGS = List.of(
            Api.UpdateClusterRequest.HEALTH_PATH,
            Api.UpdateClusterRequest.HEALTH_HOST,
            Api.UpdateClusterRequest.HEALTH_STATUS);

    /** Returns whether an update changes what the checks of healthy instances request or accept. */
    boolean isNeededFor(Api.UpdateClusterRequest update) {
        return before.healthy() > 0
                && SETTINGS.stream()
                        .anyMatch(field -> update.json().has(field)
                                && !update.json()
                                        .get(field)
                                        .equals(before.json().get(field)));
    }

    /** Restores the previous check and throws if no instance passes the new one. */
    void run(InstantSource clock, Consumer<String> notes) {
        notes.accept("Waiting for the first results of the new health check.");
        Api.Cluster updated = Api.Cluster.of(client.get(path));
        Optional<Api.Cluster> failing = new CommandWaiter(clock, HealthReports.delay(updated.elastic()), notes)
                .poll(() -> Optional.of(Api.Cluster.of(client.get(path)))
                        .filter(now -> now.elastic().healthy() == 0));
        if (failing.isPresent()) {
            ObjectNode previous = Json.object();
            SETTINGS.stream()
                    .filter(before.json()::has)
                    .forEach(field -> previous.set(field, before.json().get(field)));
            client.patch(path, previous);
            throw new CliException(
                    ExitCode.FAILED,
                    "No instance passed the new health check, so the previous one is back. %s"
                            .formatted(CellFormatter.text(failing.get().status().why())));
        }
    }
}
