package dev.covey.master.guests.migration;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the migrations that {@link PlannedMoves} calls for: off workers that are drained, in maintenance or shutting
 * down, and back to a preferred worker. A worker sends one instance at a time, and a failed migration is tried again
 * later.
 */
public final class DrainMigrationController implements Controller {

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(15);
    private static final Duration EVACUATION_RECHECK_INTERVAL = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "drain-migrations";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.NODE),
                Key.statusPrefix(CoreKinds.NODE),
                InstanceMigration.PREFIX,
                Key.statusPrefix(CoreKinds.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(CoreKinds.OPERATION));
    }

    /** Returns the workers that are being emptied, and those with a singleton that prefers another one. */
    @Override
    public Collection<String> keys(Resources resources) {
        Stream<String> emptied = resources.list(CoreKinds.NODE).stream()
                .filter(node -> PlannedMoves.isDrained(node) || new PlannedMoves(resources, node).isEvacuating())
                .map(Resource::id);
        Stream<String> secondChoice = resources.list(GuestKinds.WORKER_INSTANCE).stream()
                .filter(instance -> instance.spec().kind() == InstanceClass.SINGLETON)
                .flatMap(instance -> instance.status().stream()
                        .map(InstanceStatus::node)
                        .filter(node -> !List.of("", node)
                                .contains(instance.spec().placement().prefer())));
        return Stream.concat(emptied, secondChoice)
                .filter(node -> !node.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        if (!keys(resources).contains(key)) {
            return ReconcilePlan.NOTHING;
        }
        return resources
                .get(CoreKinds.NODE, key)
                .map(node -> plan(new PlannedMoves(resources, node), context))
                .orElse(ReconcilePlan.NOTHING);
    }

    private static ReconcilePlan plan(PlannedMoves moves, ReconcileContext context) {
        // The states of instances do not wake this controller, and a shutdown is waiting.
        Duration recheck = moves.isEvacuating() ? EVACUATION_RECHECK_INTERVAL : RECHECK_INTERVAL;
        List<Resource<WorkerInstanceSpec, InstanceStatus>> leaving = moves.leaving();
        if (leaving.stream().anyMatch(moves::isMigrating)) {
            return ReconcilePlan.later(recheck);
        }
        // In a drain, one that fits nowhere gets an operation too, whose failure tells the administrator why.
        return leaving.stream()
                .filter(instance -> !moves.hasFailedRecently(instance, context.time()))
                .findFirst()
                .map(instance -> ReconcilePlan.of(
                        new DueOperation(
                                        MigrationJob.TYPE,
                                        instance.name(),
                                        new MigrationJob.Parameters(
                                                instance.id(), Optional.empty(), Optional.empty(), Optional.empty()))
                                .begin(context, context.id(instance.id())),
                        "it should leave its worker"))
                .orElse(ReconcilePlan.NOTHING)
                .withRequeueAfter(recheck);
    }
}
