package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Waits until the declared instances and clusters run as declared. The wait comes after all creations and updates,
 * because a workload may need a later one or its domain. For one thread.
 */
final class WorkloadRollouts {

    private final ClusterInventory inventory;
    private final boolean deletes;
    private final ApplyWaiter waiter;
    private final List<InstanceRollout> unstarted = new ArrayList<>();
    private final Map<String, Runnable> checks = new LinkedHashMap<>();

    /** If the run deletes resources, it also waits for draining instances, which may still use them. */
    WorkloadRollouts(ClusterInventory inventory, ApplyWaiter waiter, boolean deletes) {
        this.deletes = deletes;
        this.inventory = inventory;
        this.waiter = waiter;
    }

    /** Returns an update of a cluster that replaces outdated instances, even if the cluster's own mode is lazy. */
    static ObjectNode rolling(JsonNode view, ObjectNode patch) {
        var update = Api.UpdateClusterRequest.of(patch.deepCopy());
        long canary = update.rollout()
                .canaryJson()
                .asLong(
                        update.rollout().hasMode()
                                ? 0
                                : Api.Cluster.of(view).elastic().rollout().canary());
        update.editRolloutOverride().mode("rolling").canary(Math.toIntExact(canary));
        return update.object();
    }

    /**
     * Remembers a resource if it is a workload. An unchanged one is checked too, because an earlier run may have
     * failed.
     */
    void add(ApplyExecutor.Outcome outcome) {
        PlannedChange change = outcome.change();
        if (change.kind() == DeclaredKind.INSTANCE) {
            var instance = new InstanceRollout(
                    inventory.client(),
                    waiter,
                    change.title(),
                    change.kind().path() + "/" + ApiClient.encodeSegment(change.name()));
            checks.put(change.title(), instance::verify);
            unstarted.add(instance);
        } else if (change.kind().isElastic()) {
            long compared = inventory
                    .find(change.kind(), change.name())
                    .map(view -> Api.Cluster.of(view).elastic().versionJson().asLong())
                    .orElse(0L);
            checks.put(change.title(), () -> verifyCluster(change, outcome.operation(), compared));
        }
    }

    /** Starts the instances, so that a database runs before the clusters that use it. */
    private void startInstances() {
        unstarted.forEach(InstanceRollout::start);
        unstarted.clear();
    }

    /** Waits for the outcome of each workload, and then throws if any has failed. */
    void verify() {
        startInstances();
        List<String> failures = new ArrayList<>();
        ExitCode exit = ExitCode.UNKNOWN;
        for (Map.Entry<String, Runnable> check : checks.entrySet()) {
            try {
                check.getValue().run();
            } catch (CliException e) {
                failures.add(check.getKey() + ": " + e.getMessage());
                exit = exit == ExitCode.FAILED ? exit : e.exit();
            }
        }
        checks.clear();
        if (!failures.isEmpty()) {
            throw new CliException(exit, String.join(" ", failures));
        }
    }

    /** Waits for the rollout. It has failed if the version that was compared with the files has been rolled back. */
    private void verifyCluster(PlannedChange change, Optional<Api.Operation> started, long compared) {
        Optional<Api.Operation> rollout = started.or(() -> resume(change.kind(), cluster(change)));
        if (rollout.isPresent()) {
            waiter.note(
                    change.title(),
                    CellFormatter.text(waiter.succeeded(change.title(), rollout.get())
                            .status()
                            .result()));
        }
        Api.Cluster cluster = cluster(change);
        Api.Elastic.RolloutStatus latest = cluster.elastic().rolloutStatus();
        if (latest.phase().equals("RolledBack") && latest.version() == compared) {
            throw new CliException(ExitCode.FAILED, CellFormatter.text(latest.message()));
        }
        // No roll-out has tested a change such as a new health path, so the next checks must.
        boolean untested = change.action() instanceof PlannedChange.Update
                && cluster.elastic().version() == compared;
        JsonNode patch = change.action() instanceof PlannedChange.Update update ? update.patch() : Json.object();
        awaitHealth(change.kind(), cluster, patch, untested ? HealthReports.delay(cluster.elastic()) : Duration.ZERO);
    }

    /**
     * Throws unless the cluster has its least number of healthy instances between a delay and its start-up deadline,
     * with the health check that the patch has set.
     */
    private void awaitHealth(DeclaredKind kind, Api.Cluster cluster, JsonNode patch, Duration delay) {
        Instant earliest = waiter.now().plus(delay);
        Instant latest = earliest.plusSeconds(cluster.elastic().startupTimeoutSeconds());
        Api.Cluster last = Api.Cluster.of(waiter.until(
                inventory.path(kind, cluster.json()),
                reply -> {
                    Api.Elastic now = Api.Cluster.of(reply).elastic();
                    boolean draining =
                            deletes && now.instances().stream().anyMatch(each -> each.leaving() && !each.current());
                    return HealthReports.isUndone(patch, Api.Cluster.of(reply))
                            || (isHealthy(now)
                                    ? !draining && !waiter.now().isBefore(earliest)
                                    : waiter.now().isAfter(latest));
                },
                "It is not ready yet. See 'covey %s show'.".formatted(kind.word())));
        if (!isHealthy(last.elastic()) || HealthReports.isUndone(patch, last)) {
            throw HealthReports.failure(patch, last);
        }
    }

    private static boolean isHealthy(Api.Elastic cluster) {
        return cluster.job()
                || cluster.healthy() >= (cluster.fixedSize() > 0 ? cluster.fixedSize() : cluster.minSize());
    }

    /** Rolls out what a lazy update, an interrupted run or a secret's new value has left. Writes nothing otherwise. */
    private Optional<Api.Operation> resume(DeclaredKind kind, Api.Cluster cluster) {
        if (kind == DeclaredKind.JOB || isSettled(cluster.elastic().rolloutStatus())) {
            return Optional.empty();
        }
        try {
            return ApplyExecutor.operation(inventory
                    .client()
                    .patch(inventory.path(kind, cluster.json()), rolling(cluster.json(), Json.object())));
        } catch (CliException e) {
            // The files declare the version that was restored, so nothing is left to roll out.
            if (e.code().equals("rolled_back")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean isSettled(Api.Elastic.RolloutStatus rollout) {
        return rollout.phase().equals("Complete") && rollout.outdated() == 0;
    }

    private Api.Cluster cluster(PlannedChange change) {
        return Api.Cluster.of(inventory.reread(change.kind(), change.name()));
    }
}
