package dev.covey.master.guests.migration;

import dev.covey.master.guests.instances.status.MigrationPolicy;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which worker owns a migrating instance, and ends its migration. It runs in the instances controller, so the
 * decision and the instance's status are one transaction.
 */
public final class MigrationArbiter implements MigrationPolicy {

    @Override
    public Decision decide(
            Rescheduling rescheduler,
            Instant now,
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceMigration migration) {
        Resources resources = rescheduler.resources();
        InstanceStatus before = instance.status().orElseThrow();
        if (migration.phase() == InstanceMigration.Phase.COMMITTED) {
            return handOver(
                    before,
                    migration.target(),
                    "It was migrated.",
                    migration.in(InstanceMigration.Phase.SWITCHED, now, ""));
        }
        Optional<ObservedInstance> target = ObservedInstance.of(resources.view(), instance.id())
                .filter(report -> report.node().equals(migration.target()))
                .filter(report -> report.migration().equals(Optional.of(migration.number())))
                .filter(_ -> migration.phase() == InstanceMigration.Phase.SWITCHED);
        if (target.filter(report -> report.state() == ReportedState.REFUSED).isPresent()) {
            // The target has promised never to start it, so the source's data is still current.
            String why = "The target could not start it. " + target.get().why();
            return handOver(before, migration.source(), why, migration.in(InstanceMigration.Phase.ABORTED, now, why));
        }
        if (migration.phase() == InstanceMigration.Phase.SWITCHED && rescheduler.isFenced(instance.spec(), before)) {
            // The source's copy is newer than any replica.
            String why = "The target was lost during the switch, so it starts again at the source.";
            return handOver(before, migration.source(), why, migration.in(InstanceMigration.Phase.ABANDONED, now, why));
        }
        InstanceStatus status = rescheduler.computeStatus(instance, before);
        if (!status.node().equals(before.node())) {
            return new Decision(
                    status, migration.in(InstanceMigration.Phase.ABORTED, now, "Its worker was lost."), Map.of());
        }
        if (target.filter(
                        report -> report.state() != ReportedState.PREPARING && report.state() != ReportedState.WAITING)
                .isPresent()) {
            return new Decision(status, migration.in(InstanceMigration.Phase.SUCCEEDED, now, ""), Map.of());
        }
        if (migration.phase() == InstanceMigration.Phase.COPYING && hasEnded(resources, migration.operation())) {
            return new Decision(status, migration.in(InstanceMigration.Phase.ABORTED, now, ""), Map.of());
        }
        if (migration.phase() == InstanceMigration.Phase.COPYING
                && (isShuttingDown(resources, migration.source()) || isShuttingDown(resources, migration.target()))) {
            return new Decision(
                    status,
                    migration.in(InstanceMigration.Phase.ABORTED, now, "One of its workers is shutting down."),
                    Map.of());
        }
        String name = resources
                .get(CoreKinds.NODE, migration.target())
                .map(Resource::name)
                .orElse("");
        return new Decision(
                status.state().isWithdrawn() ? status : status.because("Migrating to '%s'.".formatted(name)),
                migration,
                Map.of());
    }

    private static Decision handOver(InstanceStatus before, String node, String why, InstanceMigration migration) {
        return new Decision(
                new InstanceStatus(InstanceStatus.State.PENDING, node, why, before.node()),
                migration,
                migration.copiesOn(node));
    }

    private static boolean isShuttingDown(Resources resources, String node) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .flatMap(NodeStatus::absence)
                .equals(Optional.of(PlannedAbsence.SHUTDOWN));
    }

    private static boolean hasEnded(Resources resources, String operation) {
        return resources
                .get(CoreKinds.OPERATION, operation)
                .map(found ->
                        found.status().filter(status -> status.state().ended()).isPresent())
                .orElse(true);
    }
}
