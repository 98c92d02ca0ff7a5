package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.WorkerInventory;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.task.ExponentialBackoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides from the store which instances should migrate off a worker without being asked to, and whether their
 * migrations are over. Used for one pass, by one thread.
 */
record PlannedMoves(Resources resources, Resource<NodeSpec, NodeStatus> node) {

    /** Short, because the usual cause is brief too, such as the restart of the target's agent. */
    private static final ExponentialBackoff BACKOFF =
            new ExponentialBackoff(Duration.ofSeconds(20), Duration.ofSeconds(320));

    private static final Duration FAILURES_COUNT_FOR = Duration.ofHours(1);

    /** Returns whether a node is drained or in maintenance. */
    static boolean isDrained(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().availability() != NodeSpec.Availability.ACTIVE;
    }

    /** Returns whether the node waits for its singletons to move away before its machine goes down. */
    boolean isEvacuating() {
        return node.status().flatMap(NodeStatus::absence).equals(Optional.of(PlannedAbsence.EVACUATION));
    }

    /** Returns the instances that should leave the worker. A leader stands for all that share its volumes. */
    List<Resource<WorkerInstanceSpec, InstanceStatus>> leaving() {
        return resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.status()
                        .filter(status -> status.node().equals(node.id()))
                        .isPresent())
                .filter(instance -> instance.spec().placement().node().isEmpty()
                        && instance.spec().keepsData())
                .filter(this::shouldLeave)
                .filter(this::leads)
                .toList();
    }

    private boolean leads(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        SharingGroup group = SharingGroup.of(resources, instance);
        return group.leader().id().equals(instance.id()) && group.follows(resources, instance.id());
    }

    /** A container of class keep stays, because moving it would stop it. */
    private boolean shouldLeave(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        WorkerInstanceSpec spec = instance.spec();
        boolean singleton = spec.kind() == InstanceClass.SINGLETON;
        boolean hasVolumes = !spec.options().volumes().isEmpty();
        if (isEvacuating()) {
            return singleton
                    && spec.running()
                    && resources.failoverSettings().shutdownPolicy() == FailoverSettings.ShutdownPolicy.MIGRATE
                    && canMigrate(instance);
        }
        if (node.status()
                .filter(status -> status.state() == NodeStatus.State.READY)
                .isEmpty()) {
            return false;
        }
        if (isDrained(node)) {
            // A failed attempt is repeated only after a pause, so one that is just starting is left for the next pass.
            boolean starting = instance.status().orElseThrow().state() == InstanceStatus.State.PENDING;
            return !starting
                    && (singleton || (hasVolumes && spec.options().machine().isPresent()));
        }
        return singleton && !hasVolumes && spec.running() && prefersAnotherWorker(spec) && canMigrate(instance);
    }

    private boolean prefersAnotherWorker(WorkerInstanceSpec spec) {
        String preferred = spec.placement().prefer();
        if (preferred.isEmpty() || preferred.equals(node.id())) {
            return false;
        }
        WorkerInventory workers = new WorkerInventory(resources, _ -> false);
        return workers.scheduler().hasPreferred(workers.needToMigrate(spec));
    }

    private boolean canMigrate(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        try {
            return InstanceMigration.active(resources.view(), instance.id()).isPresent()
                    || !new MigrationChecks(resources, instance).target("").isEmpty();
        } catch (ProblemException _) {
            return false;
        }
    }

    /** Returns whether an instance has a migration that has not ended. */
    boolean isMigrating(Resource<?, ?> instance) {
        return operations(instance)
                .anyMatch(operation -> operation
                        .status()
                        .filter(status -> status.state().ended())
                        .isEmpty());
    }

    /**
     * Returns whether an automatic migration of the instance has failed too recently to be repeated. The pause doubles
     * with each failure. During a shutdown only that shutdown's attempt counts, because there will be no later one.
     */
    boolean hasFailedRecently(Resource<?, ?> instance, Instant now) {
        List<Instant> failures = operations(instance)
                .filter(operation -> parameters(operation).node().isEmpty()) // it names no target
                .flatMap(operation -> operation.status().stream()
                        .filter(status -> status.state().ended() && status.state() != OperationStatus.State.SUCCEEDED)
                        .map(status -> status.stages().stream()
                                .flatMap(stage -> stage.endedAt().stream())
                                .max(Comparator.naturalOrder())
                                .orElse(operation.meta().createdAt())))
                .filter(ended -> ended.isAfter(now.minus(FAILURES_COUNT_FOR)))
                .toList();
        Duration pause = BACKOFF.withoutJitter(failures.size() - 1);
        Instant since = isEvacuating() ? node.status().orElseThrow().since() : now.minus(pause);
        return failures.stream().anyMatch(ended -> !ended.isBefore(since));
    }

    private Stream<Resource<OperationSpec, OperationStatus>> operations(Resource<?, ?> instance) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().type().equals(MigrationJob.TYPE))
                .filter(operation -> instance.id().equals(parameters(operation).instance()));
    }

    private static MigrationJob.Parameters parameters(Resource<OperationSpec, OperationStatus> operation) {
        return OperationParameters.of(operation.spec(), MigrationJob.Parameters.class);
    }
}
