package dev.covey.master.guests.migration;

import dev.covey.master.guests.instances.status.MigrationPolicy;
import dev.covey.master.guests.instances.status.ObservedInstance;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.ReportedState;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.cluster.nodes.PlannedAbsence;
import dev.covey.model.guests.GuestKinds;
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
        boolean follower = migration.isFollower(instance.id());
        if (migration.phase() == InstanceMigration.Phase.COMMITTED) {
            return follower ? follow(resources, now, before, migration) : switchOver(now, before, migration);
        }
        Optional<ObservedInstance> target = ObservedInstance.of(resources.view(), instance.id())
                .filter(report -> report.node().equals(migration.target()))
                .filter(report -> report.migration().equals(Optional.of(migration.number())))
                .filter(_ -> migration.phase() == InstanceMigration.Phase.SWITCHED);
        if (!follower
                && target.filter(report -> report.state() == ReportedState.REFUSED)
                        .isPresent()) {
            // The target has promised never to start it, so the source's data is still current.
            String why = "The target could not start it. " + target.get().why();
            return handOver(before, migration.source(), why, migration.in(InstanceMigration.Phase.ABORTED, now, why));
        }
        if (migration.phase() == InstanceMigration.Phase.SWITCHED && rescheduler.isFenced(instance.spec(), before)) {
            if (follower) { // its leader has written to the volumes on the target, so it fails over from there
                return stay(before, migration.in(InstanceMigration.Phase.SUCCEEDED, now, "That worker was lost."));
            }
            // The source's copy is newer than any replica.
            String why = "The target was lost during the switch, so it starts again at the source.";
            return handOver(before, migration.source(), why, migration.in(InstanceMigration.Phase.ABANDONED, now, why));
        }
        InstanceStatus status = rescheduler.computeStatus(instance, before);
        if (target.filter(report ->
                                report.state() != ReportedState.PREPARING && report.state() != ReportedState.WAITING)
                        .isPresent()
                && status.node().equals(before.node())) {
            String why = status.state() == InstanceStatus.State.FAILED ? status.why() : "";
            return stay(status, migration.in(InstanceMigration.Phase.SUCCEEDED, now, why));
        }
        Optional<String> abort = whyAborted(resources, migration, before, status);
        if (abort.isPresent()) {
            return stay(status, migration.in(InstanceMigration.Phase.ABORTED, now, abort.get()));
        }
        String name = resources
                .get(CoreKinds.NODE, migration.target())
                .map(Resource::name)
                .orElse("");
        return stay(
                status.state().isWithdrawn() ? status : status.because("Migrating to '%s'.".formatted(name)),
                migration);
    }

    /** Returns the reason to give a migration up, which is blank if its operation knows it. */
    private static Optional<String> whyAborted(
            Resources resources, InstanceMigration migration, InstanceStatus before, InstanceStatus next) {
        boolean copying = migration.phase() == InstanceMigration.Phase.COPYING;
        // A group fails over only once none of its members migrates.
        if (!next.node().equals(before.node())
                || (copying && migration.leader().isPresent() && next.state().isWithdrawn())) {
            return Optional.of("Its worker was lost.");
        }
        if (copying && hasEnded(resources, migration.operation())) {
            return Optional.of("");
        }
        return Optional.of("One of its workers is shutting down.")
                .filter(_ -> copying
                        && (isShuttingDown(resources, migration.source())
                                || isShuttingDown(resources, migration.target())));
    }

    /**
     * A follower stays stopped until its leader runs on one of the two workers, and then goes where the volumes are.
     */
    private static Decision follow(
            Resources resources, Instant now, InstanceStatus before, InstanceMigration migration) {
        if (migration
                .leader()
                .flatMap(leader -> InstanceMigration.active(resources.view(), leader))
                .isPresent()) {
            String why = "It moves after a container that shares its volumes.";
            return stay(
                    new InstanceStatus(InstanceStatus.State.PENDING, before.node(), why, before.before()), migration);
        }
        boolean back = migration.copies().keySet().stream()
                .flatMap(id -> resources.get(GuestKinds.VOLUME, id).stream())
                .allMatch(volume ->
                        PlacedVolume.of(resources, volume).location().node().equals(migration.source()));
        return back
                ? stay(before, migration.in(InstanceMigration.Phase.ABORTED, now, ""))
                : switchOver(now, before, migration);
    }

    private static Decision switchOver(Instant now, InstanceStatus before, InstanceMigration migration) {
        return handOver(
                before,
                migration.target(),
                "It is migrating there.",
                migration.in(InstanceMigration.Phase.SWITCHED, now, ""));
    }

    private static Decision stay(InstanceStatus status, InstanceMigration migration) {
        return new Decision(status, migration, Map.of());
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
