package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.InstanceRemoval;
import dev.covey.cli.output.CellFormatter;
import dev.covey.cli.output.OutputPrinter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the requests of planned changes.
 *
 * @param changesPlans whether this run updates a plan, so that its users' revisions are not those that were seen
 */
record ApplyExecutor(
        ClusterInventory inventory,
        ApiClient client,
        OutputPrinter output,
        ApplyWaiter waiter,
        Supplier<Optional<Api.ApplyFirewallRequest.Ssh>> sshLogin,
        boolean changesPlans) {

    private static final int ACCEPTED = 202;
    private static final String PULL = "pull";
    private static final Duration PLACEMENT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The result of one change.
     *
     * @param change with the difference that a pull has found
     * @param operation the one that goes on afterwards
     */
    record Outcome(PlannedChange change, Optional<Api.Operation> operation) {}

    /** Makes one change. If that needs an image, it waits for the pull. */
    Outcome execute(PlannedChange change) {
        DeclaredKind kind = change.kind();
        // The API writes a cluster only after the pull, and then drops this parameter.
        Optional<Api.Operation> running = send(change)
                .map(started -> started.parameters().has(PULL)
                        ? waiter.reached(
                                change.title(),
                                started,
                                now -> !now.parameters().has(PULL))
                        : started)
                .filter(_ -> !kind.isAwaited());
        if (change.action() instanceof PlannedChange.Pull pull) {
            inventory.invalidate(DeclaredKind.IMAGE);
            var content = new PlannedChange.FieldDiff(
                    "image", imageOf(kind, pull.view()), imageOf(kind, inventory.reread(kind, change.name())));
            if (!content.from().equals(content.to())) {
                return new Outcome(
                        change.with(
                                pull,
                                Stream.concat(change.fields().stream(), Stream.of(content))
                                        .toList()),
                        running);
            }
        }
        return new Outcome(change, running);
    }

    private static JsonNode imageOf(DeclaredKind kind, JsonNode view) {
        return kind == DeclaredKind.IMAGE
                ? Api.Image.of(view).idJson()
                : Api.Cluster.of(view).elastic().imageJson();
    }

    private Optional<Api.Operation> send(PlannedChange change) {
        return switch (change.action()) {
            case PlannedChange.Create create when change.kind().isReplaced() -> replace(change.kind(), create.values());
            case PlannedChange.Update update when change.kind().isReplaced() -> replace(change.kind(), update.patch());
            case PlannedChange.Create create -> create(change, create);
            case PlannedChange.Update update -> operation(patch(change.kind(), update.view(), update.patch()));
            case PlannedChange.Pull pull
            when change.kind() == DeclaredKind.IMAGE ->
                operation(client.post(change.kind().path() + ":pull", pull.body()));
            case PlannedChange.Pull pull -> operation(patch(change.kind(), pull.view(), pull.body()));
            // No If-Match: deleting an instance changes its volumes, and the path's id says which resource is meant.
            case PlannedChange.Delete delete -> delete(change.kind(), delete.view());
            case PlannedChange.Unchanged _ -> Optional.empty();
        };
    }

    private Optional<Api.Operation> delete(DeclaredKind kind, JsonNode view) {
        Optional<Api.Operation> operation = operation(client.delete(inventory.path(kind, view)));
        if (kind.isElastic()) {
            // Its draining instances still use the image and the network, which may be deleted next.
            new InstanceRemoval(client, waiter.waiter())
                    .awaitCluster(Api.Cluster.of(view).id());
        }
        return operation;
    }

    private Optional<Api.Operation> replace(DeclaredKind kind, ObjectNode fields) {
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

    private Optional<Api.Operation> create(PlannedChange change, PlannedChange.Create create) {
        DeclaredKind kind = change.kind();
        ApiReply reply = client.post(create.request().path(), create.body(change.name()));
        Optional<Api.Operation> operation = operation(reply);
        if (operation.isPresent()) {
            inventory.invalidate(kind);
        }
        if (operation.isPresent() && kind.isAwaited()) {
            var _ = waiter.succeeded(change.title(), operation.get());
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
        ObjectNode body = kind.isElastic() && kind != DeclaredKind.JOB ? WorkloadRollouts.rolling(view, patch) : patch;
        return inventory.schema(kind).isConditional() && !(changesPlans && kind == DeclaredKind.USER)
                ? client.patch(path, body, revision(kind, view))
                : client.patch(path, body);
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
        var _ = waiter.waiter()
                .within(PLACEMENT_TIMEOUT)
                .poll(() -> Optional.of(names).filter(all -> !isAnyUnplaced(all)));
    }

    private boolean isAnyUnplaced(JsonNode names) {
        inventory.invalidate(DeclaredKind.INSTANCE);
        return inventory
                .named(Api.ScheduleRepositoryRequest.INSTANCES, names)
                .valueStream()
                .flatMap(name -> inventory.find(DeclaredKind.INSTANCE, name.asString("")).stream())
                .anyMatch(view -> Api.Instance.of(view).status().node().isEmpty());
    }

    static Optional<Api.Operation> operation(ApiReply reply) {
        return Optional.of(reply).filter(_ -> reply.status() == ACCEPTED).map(Api.Operation::of);
    }
}
