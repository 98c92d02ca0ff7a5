package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.NewestCopy;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.placement.VolumeStatusPlanner;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.master.guests.scheduler.SpreadPlacer;
import dev.covey.model.Resource;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceExit;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes the next status of instances during one pass of the instances controller, and adds to the transaction what
 * must change with it: the instance's volumes and its migration.
 */
record InstanceStatusPlanner(
        InstanceRescheduler rescheduler,
        MigrationPolicy migrations,
        VolumeStatusPlanner volumes,
        OwnDiskSearch disks,
        TransactionBuilder builder,
        ReconcileContext context) {

    InstanceStatus plan(Resource<InstanceSpec, InstanceStatus> instance) {
        return switch (instance.spec()) {
            case CloudServerSpec _ -> new CloudInstanceStatus(rescheduler.resources()).computeStatus(instance);
            case WorkerInstanceSpec spec -> onWorker(instance.narrowedTo(spec)).after(lastExit(instance));
        };
    }

    private InstanceStatus onWorker(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        InstanceStatus next = InstanceMigration.active(view(), instance.id())
                .map(migration -> migrate(instance, migration))
                .or(() -> followSharedVolumes(instance))
                .orElseGet(() -> schedule(instance));
        return disks.conclude(instance, next, builder);
    }

    /** An exit stays in the status when the agent restarts or the instance moves. */
    private Optional<InstanceExit> lastExit(Resource<InstanceSpec, InstanceStatus> instance) {
        return ObservedInstance.of(view(), instance.id())
                .flatMap(ObservedInstance::exit)
                .or(() -> instance.status().flatMap(InstanceStatus::lastExit));
    }

    private StoreView view() {
        return rescheduler.resources().view();
    }

    private InstanceStatus migrate(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceMigration migration) {
        // The target cannot start it, and so cannot end the migration, before a restored cluster trusts its volumes.
        Optional<InstanceStatus> restored = migration.phase() == InstanceMigration.Phase.SWITCHED
                ? afterRestore(instance, instance.status().orElseThrow())
                : Optional.empty();
        if (restored.isPresent()) {
            if (!restored.get().node().equals(migration.target())) {
                migration
                        .in(InstanceMigration.Phase.ABANDONED, context.time(), "The cluster was restored.")
                        .write(view(), instance.id(), builder);
            }
            volumes.follow(instance.spec(), restored.get());
            return restored.get();
        }
        MigrationPolicy.Decision decision = migrations.decide(rescheduler, context.time(), instance, migration);
        if (!decision.migration().equals(migration)) {
            decision.migration().write(view(), instance.id(), builder);
        }
        boolean succeeded = decision.migration().phase() == InstanceMigration.Phase.SUCCEEDED;
        if (!migration.isFollower(instance.id())) {
            volumes.handOver(decision.status().node(), decision.copies());
            volumes.follow(instance.spec(), decision.status());
            if (succeeded) {
                volumes.keepSourceCopies(migration);
            }
        }
        if (succeeded) {
            MigratedRoots.keep(context, builder, instance, migration);
        }
        movePin(instance, decision.status().node());
        return decision.status();
    }

    /** A pin follows the instance to the target of a migration, and back if the migration fails. */
    private void movePin(Resource<WorkerInstanceSpec, InstanceStatus> instance, String owner) {
        InstanceSpec.Placement old = instance.spec().placement();
        if (!old.node().isEmpty() && !old.node().equals(owner)) {
            var moved = new InstanceSpec.Placement(owner, old.zone(), old.apart(), old.together(), "");
            builder.update(instance, instance.spec().with(moved));
        }
    }

    private InstanceStatus schedule(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        Optional<InstanceStatus> before =
                instance.status().filter(status -> !status.node().isEmpty());
        InstanceStatus next = before.map(status -> afterRestore(instance, status)
                        .or(() -> awaitOwnDisk(instance, status))
                        .orElseGet(() -> reschedule(instance, status)))
                .orElseGet(() -> place(instance));
        boolean leaves = before.filter(old -> !old.node().equals(next.node())
                        || (next.state() == InstanceStatus.State.MOVING
                                && !old.equals(next.after(old.lastExit()).confirmedIn(old.diskConfirmedIn()))))
                .isPresent();
        if (leaves) {
            InstanceMigration.expectUnchanged(view(), instance.id(), builder); // none begins meanwhile
        }
        if (!next.node().isEmpty()) {
            volumes.follow(instance.spec(), next);
        }
        return next;
    }

    /** The first member of a group that fails over takes the volumes of all members along, in one transaction. */
    private InstanceStatus reschedule(Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        InstanceStatus next = rescheduler.computeStatus(instance, before);
        if (!next.node().equals(before.node())) {
            SharingGroup group = SharingGroup.of(rescheduler.resources(), instance);
            if (group.volumes().stream().anyMatch(volumes::isPlanned)) {
                return before; // another member has stayed in this pass
            }
            volumes.failOver(group, next.node());
        }
        return next;
    }

    /**
     * Returns the status of a singleton whose volumes have left with another member of its group; empty for all others.
     * It never gets a lease on its old worker again, even if that worker has just returned.
     */
    private Optional<InstanceStatus> followSharedVolumes(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        WorkerInstanceSpec spec = instance.spec();
        String why = "It follows the volumes that it shares.";
        return instance.status()
                .filter(before -> spec.kind() == InstanceClass.SINGLETON
                        && spec.canShareVolumes()
                        && !before.node().isEmpty())
                .flatMap(before -> volumes.takenElsewhere(spec, before.node())
                        .map(node -> rescheduler.isFenced(spec, before)
                                ? new InstanceStatus(InstanceStatus.State.PENDING, node, why, before.node())
                                : rescheduler.followData(instance, before, node, why)));
    }

    /**
     * Returns the status of an instance while a restored cluster looks for the newest copies of its volumes, or when it
     * has just found them. The instance then goes to their worker. Empty if its volumes are not in doubt.
     */
    private Optional<InstanceStatus> afterRestore(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        Map<PlacedVolume, NewestCopy.UseCopy> found = new LinkedHashMap<>();
        List<NewestCopy.AwaitCopy> obstacles = new ArrayList<>();
        for (PlacedVolume volume : PlacedVolume.attachedTo(rescheduler.resources(), instance.spec())) {
            if (volume.isUnverified(view())) {
                switch (new NewestCopy(rescheduler.resources(), volume).verdict()) {
                    case NewestCopy.UseCopy verdict -> found.put(volume, verdict);
                    case NewestCopy.AwaitCopy obstacle -> {
                        obstacles.add(obstacle);
                        volumes.await(volume, obstacle);
                    }
                }
            }
        }
        List<String> nodes = found.values().stream()
                .map(verdict -> verdict.location().node())
                .distinct()
                .toList();
        if (nodes.size() > 1) {
            var split = new NewestCopy.AwaitCopy(
                    "The cluster was restored, and the newest copies of the volumes of instance '%s' are on different workers. To choose one worker, run 'covey volume recover VOLUME --from WORKER' for each volume."
                            .formatted(instance.name()),
                    true);
            obstacles.add(split);
            found.keySet().forEach(volume -> volumes.await(volume, split));
        }
        if (!obstacles.isEmpty()) {
            return Optional.of(rescheduler.awaitVolumes(
                    instance, before, obstacles.getFirst().why()));
        }
        return nodes.stream().findFirst().map(node -> {
            InstanceStatus next = rescheduler.followData(
                    instance, before, node, "Its volumes are on another worker than the restored backup says.");
            if (next.node().equals(node)) {
                found.forEach(volumes::use);
                movePin(instance, node);
            }
            return next;
        });
    }

    /** Returns the status of an instance whose own disk is not where the restored backup says; empty for all others. */
    private Optional<InstanceStatus> awaitOwnDisk(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before) {
        if (!OwnDiskSearch.isInDoubt(rescheduler.resources(), instance)) {
            return Optional.empty();
        }
        Optional<String> chosen = disks.choice(instance.id());
        if (chosen.isEmpty()) {
            return disks.whyBlocked(instance, before.node())
                    .map(why -> new InstanceStatus(InstanceStatus.State.BLOCKED, before.node(), why, before.before()))
                    .or(() -> Optional.of(before)
                            .filter(_ -> before.state() == InstanceStatus.State.BLOCKED
                                    && disks.awaitsReport(instance.id(), before.node())));
        }
        InstanceStatus next = rescheduler.followData(
                instance, before, chosen.get(), "Its disk is on another worker than the restored backup says.");
        movePin(instance, next.node());
        return Optional.of(next);
    }

    /** Schedules an instance, unless it is still waiting for a join string. */
    private InstanceStatus place(Resource<WorkerInstanceSpec, InstanceStatus> resource) {
        WorkerInstanceSpec instance = resource.spec();
        if (instance.owner().isPresent() && !instance.running()) {
            return new InstanceStatus(InstanceStatus.State.PENDING, "", "It is waiting for its join string.");
        }
        Set<String> workers = new HashSet<>();
        for (PlacedVolume volume : PlacedVolume.attachedTo(rescheduler.resources(), instance)) {
            var others = volume.usersBeside(rescheduler.resources(), resource.id());
            others.forEach(other -> InstanceMigration.expectUnchanged(view(), other.id(), builder));
            List<String> placed = others.stream()
                    .flatMap(other -> other.status().stream())
                    .map(InstanceStatus::node)
                    .filter(node -> !node.isEmpty())
                    .toList();
            if ((placed.isEmpty() && volumes.isPlanned(volume))
                    || others.stream()
                            .anyMatch(other ->
                                    InstanceMigration.active(view(), other.id()).isPresent())) {
                return new InstanceStatus(
                        InstanceStatus.State.PENDING,
                        "",
                        "It is waiting until volume '%s' has a worker.".formatted(volume.name()));
            }
            workers.addAll(placed);
        }
        // Even a volume that has no data yet must stay with the containers that share it.
        ResourceRequirements requirements =
                rescheduler.workers().need(instance, node -> workers.stream().allMatch(node::equals));
        SpreadPlacer placer = rescheduler.placer();
        return placer.place(instance, requirements)
                .map(node -> new InstanceStatus(InstanceStatus.State.PENDING, node.id(), ""))
                .orElseGet(() -> InstanceStatus.unschedulable(
                        placer.scheduler().why(requirements), resource.meta().generation()));
    }
}
