package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceStatus;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Migrates virtual machines, and singletons with volumes, off workers that are drained or in maintenance. A worker
 * sends one at a time, and a failed migration is tried again later.
 */
public final class DrainMigrationController implements Controller {

    private static final Duration RETRY_AFTER = Duration.ofMinutes(5);
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);

    @Override
    public String name() {
        return "drain-migrations";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(Kind.NODE), InstanceMigration.PREFIX, Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.list(Type.NODE).stream()
                .filter(DrainMigrationController::isDrained)
                .map(Resource::id)
                .toList();
    }

    private static boolean isDrained(Resource<NodeSpec, NodeStatus> node) {
        return node.spec().availability() != NodeSpec.Availability.ACTIVE;
    }

    @Override
    public ReconcilePlan reconcile(String node, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        List<Resource<WorkerInstanceSpec, InstanceStatus>> leaving = resources.list(Type.WORKER_INSTANCE).stream()
                .filter(instance -> instance.status()
                                .filter(status -> status.node().equals(node))
                                .isPresent()
                        && leavesByMigration(instance.spec()))
                .toList();
        if (leaving.isEmpty()
                || resources
                        .get(Type.NODE, node)
                        .filter(DrainMigrationController::isDrained)
                        .isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        List<Resource<OperationSpec, OperationStatus>> operations = resources.list(Type.OPERATION).stream()
                .filter(operation -> operation.spec().type().equals(MigrationJob.TYPE))
                .toList();
        if (leaving.stream()
                .anyMatch(instance -> of(operations, instance)
                        .anyMatch(operation -> operation
                                .status()
                                .filter(status -> status.state().ended())
                                .isEmpty()))) {
            return ReconcilePlan.later(RECHECK_INTERVAL);
        }
        // One that fits nowhere gets an operation too, whose failure tells the administrator why.
        return leaving.stream()
                .filter(instance ->
                        of(operations, instance).noneMatch(operation -> failedRecently(operation, context.time())))
                .findFirst()
                .map(instance -> ReconcilePlan.of(
                        new DueOperation(
                                        MigrationJob.TYPE,
                                        instance.name(),
                                        new MigrationJob.Parameters(
                                                instance.id(), Optional.empty(), Optional.empty(), Optional.empty()))
                                .begin(context, context.id(instance.id())),
                        "its worker is drained"))
                .orElse(ReconcilePlan.NOTHING)
                .withRequeueAfter(RECHECK_INTERVAL);
    }

    /** A container of class keep stays, because moving it would stop it. So does a pinned instance. */
    private static boolean leavesByMigration(WorkerInstanceSpec instance) {
        boolean worthMoving = instance.options().machine().isPresent() || instance.kind() == InstanceClass.SINGLETON;
        return worthMoving
                && !instance.options().volumes().isEmpty()
                && instance.placement().node().isEmpty();
    }

    private static Stream<Resource<OperationSpec, OperationStatus>> of(
            List<Resource<OperationSpec, OperationStatus>> operations, Resource<?, ?> instance) {
        return operations.stream()
                .filter(operation -> instance.id().equals(parameters(operation).instance()));
    }

    private static MigrationJob.Parameters parameters(Resource<OperationSpec, OperationStatus> operation) {
        return OperationParameters.of(operation.spec(), MigrationJob.Parameters.class);
    }

    /** Only the drain's own operations count; they name no target. */
    private static boolean failedRecently(Resource<OperationSpec, OperationStatus> operation, Instant now) {
        return parameters(operation).node().isEmpty()
                && operation
                        .status()
                        .filter(status -> status.state() != OperationStatus.State.SUCCEEDED)
                        .map(status -> status.stages().stream()
                                .flatMap(stage -> stage.endedAt().stream())
                                .max(Comparator.naturalOrder())
                                .orElse(operation.meta().createdAt()))
                        .filter(ended -> ended.plus(RETRY_AFTER).isAfter(now))
                        .isPresent();
    }
}
