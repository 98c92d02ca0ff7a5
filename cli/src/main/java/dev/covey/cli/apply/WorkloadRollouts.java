package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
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
    private final ApplyWaiter waiter;
    private final List<InstanceRollout> unstarted = new ArrayList<>();
    private final Map<String, Runnable> checks = new LinkedHashMap<>();

    WorkloadRollouts(ClusterInventory inventory, ApplyWaiter waiter) {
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
            if (change.writes()) {
                unstarted.add(instance);
            }
        } else if (change.kind() == DeclaredKind.CLUSTER) {
            checks.put(change.title(), () -> verifyCluster(change, outcome.operation()));
        }
    }

    /** Starts the instances that have changed, so that a database runs before the clusters that use it. */
    void startInstances() {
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

    private void verifyCluster(PlannedChange change, Optional<Api.Operation> started) {
        Optional<Api.Operation> rollout = started.or(() -> resume(cluster(change)));
        if (rollout.isPresent()) {
            waiter.note(
                    change.title(),
                    CellFormatter.text(waiter.succeeded(change.title(), rollout.get())
                            .status()
                            .result()));
        }
        Api.Cluster cluster = cluster(change);
        if (cluster.elastic().healthy() == 0) {
            throw new CliException(
                    ExitCode.FAILED, CellFormatter.text(cluster.status().why()));
        }
    }

    /** Rolls out what a lazy update, an interrupted run or a secret's new value has left. Writes nothing otherwise. */
    private Optional<Api.Operation> resume(Api.Cluster cluster) {
        // The API refuses a roll-out without any setting after a roll-back.
        ObjectNode same = new Api.UpdateClusterRequest()
                .rebalance(cluster.elastic().rebalance())
                .object();
        return ApplyExecutor.operation(inventory
                .client()
                .patch(inventory.path(DeclaredKind.CLUSTER, cluster.json()), rolling(cluster.json(), same)));
    }

    private Api.Cluster cluster(PlannedChange change) {
        return Api.Cluster.of(inventory.reread(change.kind(), change.name()));
    }
}
