package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Sends the requests of planned changes. */
record ApplyExecutor(
        ClusterInventory inventory,
        ApiClient client,
        OutputPrinter output,
        InstantSource clock,
        Duration timeout,
        Supplier<Optional<Api.ApplyFirewallRequest.Ssh>> sshLogin) {

    private static final int ACCEPTED = 202;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration PLACEMENT_TIMEOUT = Duration.ofSeconds(30);

    /** Makes one change, and returns the id of the operation that goes on afterwards, if there is one. */
    Optional<String> execute(PlannedChange change) {
        return switch (change.action()) {
            case PlannedChange.Create create when change.kind().isReplaced() -> replace(change.kind(), create.values());
            case PlannedChange.Update update when change.kind().isReplaced() -> replace(change.kind(), update.patch());
            case PlannedChange.Create create -> create(change, create);
            case PlannedChange.Update update -> operation(patch(change.kind(), update.view(), update.patch()));
            // No If-Match: deleting an instance changes its volumes, and the path's id says which resource is meant.
            case PlannedChange.Delete delete -> delete(change.kind(), delete.view());
            case PlannedChange.Unchanged _ -> Optional.empty();
        };
    }

    private Optional<String> delete(DeclaredKind kind, JsonNode view) {
        Optional<String> operation = operation(client.delete(inventory.path(kind, view)));
        if (kind == DeclaredKind.CLUSTER) {
            // Its draining instances still use the image and the network, which may be deleted next.
            new InstanceRemoval(client, timeout)
                    .awaitCluster(Api.Cluster.of(view).id());
        }
        return operation;
    }

    private Optional<String> replace(DeclaredKind kind, ObjectNode fields) {
        ObjectNode body = fields.deepCopy();
        if (kind == DeclaredKind.FIREWALL) {
            inventory
                    .find(kind, "")
                    .ifPresent(view -> body.set(
                            Api.ApplyFirewallRequest.BASE_VERSION,
                            Api.Firewall.of(view).versionJson()));
            sshLogin.get().ifPresent(Api.ApplyFirewallRequest.of(body)::ssh);
        }
        Api.PendingFirewall pending =
                Api.Firewall.of(client.put(kind.path(), body)).pending();
        if (pending.exists()) {
            output.note(("The firewall change is rolled back in %s seconds. To keep it, run 'covey firewall confirm'"
                            + " from a new SSH login or another machine.")
                    .formatted(CellFormatter.text(pending.remainingSecondsJson())));
        }
        return Optional.empty();
    }

    private Optional<String> create(PlannedChange change, PlannedChange.Create create) {
        DeclaredKind kind = change.kind();
        ApiReply reply = client.post(create.request().path(), create.body(change.name()));
        Optional<String> operation = operation(reply);
        if (operation.isPresent()) {
            inventory.invalidate(kind);
        }
        if (operation.isPresent() && kind.isAwaited()) {
            output.note("Waiting for %s (operation %s).".formatted(change.title(), operation.get()));
            await(operation.get());
            operation = Optional.empty();
        }
        // Some fields can only be set by an update.
        ObjectNode rest = create.values().deepCopy();
        rest.retain(rest.propertyNames().stream()
                .filter(field -> !create.request().takes(field))
                .filter(inventory.schema(kind)::isUpdatable)
                .toList());
        if (!rest.isEmpty()) {
            Optional<JsonNode> view =
                    reply.status() == ACCEPTED ? inventory.find(kind, change.name()) : Optional.of(reply.json());
            view.filter(found -> !hasAll(found, rest)).ifPresent(found -> patch(kind, found, rest));
        }
        return operation;
    }

    private static boolean hasAll(JsonNode view, ObjectNode fields) {
        return fields.propertyStream().allMatch(field -> field.getValue().equals(view.path(field.getKey())));
    }

    private ApiReply patch(DeclaredKind kind, JsonNode view, ObjectNode patch) {
        if (kind == DeclaredKind.REPOSITORY
                && !Api.ScheduleRepositoryRequest.of(patch).instancesJson().isEmpty()) {
            awaitPlacement(Api.ScheduleRepositoryRequest.of(patch).instancesJson());
        }
        if (kind == DeclaredKind.SECRET) {
            inventory.invalidate(DeclaredKind.INSTANCE);
            inventory.invalidate(DeclaredKind.CLUSTER);
        }
        String path = inventory.path(kind, view);
        return inventory.schema(kind).isConditional()
                ? client.patch(path, patch, revision(kind, view))
                : client.patch(path, patch);
    }

    /** Returns the revision that the plan saw, unless this run has changed it by giving a secret a new value. */
    private long revision(DeclaredKind kind, JsonNode view) {
        boolean usesSecrets = inventory
                .value(kind, view, Api.UpdateInstanceRequest.SECRETS)
                .filter(all -> !all.isEmpty())
                .isPresent();
        JsonNode latest =
                usesSecrets ? inventory.find(kind, Api.Resource.of(view).name()).orElse(view) : view;
        return Api.Resource.of(latest).revision();
    }

    /** A backup schedule takes an instance only once it has a worker. After the timeout, the API refuses. */
    private void awaitPlacement(JsonNode names) {
        Instant end = clock.instant().plus(PLACEMENT_TIMEOUT);
        while (isAnyUnplaced(names) && clock.instant().isBefore(end)) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean isAnyUnplaced(JsonNode names) {
        inventory.invalidate(DeclaredKind.INSTANCE);
        return inventory
                .named(Api.ScheduleRepositoryRequest.INSTANCES, names)
                .valueStream()
                .flatMap(name -> inventory.find(DeclaredKind.INSTANCE, name.asString("")).stream())
                .anyMatch(view -> Api.Instance.of(view).status().node().isEmpty());
    }

    private static Optional<String> operation(ApiReply reply) {
        return reply.status() == ACCEPTED
                ? Optional.of(CellFormatter.text(Api.Operation.of(reply).id()))
                : Optional.empty();
    }

    private void await(String id) {
        Instant end = clock.instant().plus(timeout);
        String path = DeclaredKind.SETTINGS.path() + "/operations/" + ApiClient.encodeSegment(id);
        do {
            Api.Operation.Status status = Api.Operation.of(client.get(path)).status();
            String state = status.state();
            if (state.equals("Succeeded")) {
                return;
            }
            if (state.equals("Failed") || state.equals("Cancelled")) {
                throw new CliException(
                        ExitCode.FAILED,
                        "%s: %s (see 'covey operation show %s')."
                                .formatted(state, CellFormatter.text(status.result()), id));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        } while (clock.instant().isBefore(end));
        throw new CliException(
                ExitCode.UNKNOWN, "The operation is still running. See 'covey operation show %s'.".formatted(id));
    }
}
