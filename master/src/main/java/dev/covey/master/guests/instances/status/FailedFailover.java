package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.guests.scheduler.ResourceRequirements;
import dev.covey.model.Resource;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.InstanceStatus.State;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Moves containers that cannot start after their failover to the worker of their new replicas. That loses nothing,
 * because it waits for replicas from after the failure began. If they fail there too, they stay.
 */
record FailedFailover(InstanceRescheduler rescheduler, String node) {
    private static final String WHY = "Its worker could not start it after the failover.";

    /** Returns the next status of an instance on {@code node}; empty if it stays. */
    Optional<InstanceStatus> plan(
            Resource<WorkerInstanceSpec, InstanceStatus> instance, InstanceStatus before, InstanceStatus reported) {
        if (instance.spec().kind() != InstanceClass.SINGLETON
                || !instance.spec().running()
                || InstanceMigration.active(rescheduler.resources().view(), instance.id())
                        .isPresent()
                || PlacedVolume.attachedTo(rescheduler.resources(), instance.spec()).stream()
                        .noneMatch(FailedFailover::hasFailedOver)) {
            return Optional.empty();
        }
        StartFailureTracker failures = rescheduler.failures();
        if (rescheduler.neverStarted(instance.id(), node)) {
            failures.note(instance.id(), node, true, rescheduler.silence().now());
            failures.keepAvoiding(instance.id(), rescheduler.silence().now());
        } else if (reported.state() == State.RUNNING || reported.state() == State.FAILED) {
            failures.forget(instance.id(), node);
        }
        if (!failures.shouldMove(instance.id(), node, true)) {
            return Optional.empty();
        }
        SharingGroup group = SharingGroup.of(rescheduler.resources(), instance);
        if (group.whyHeld(instance.id()).isPresent()
                || !running(group).stream().allMatch(member -> failures.shouldMove(member.id(), node, true))
                || (before.state() != State.MOVING && !hasCompleteReplicas(group))) {
            return Optional.empty();
        }
        List<ResourceRequirements> needs = group.members().stream()
                .map(member ->
                        rescheduler.workers().needAfterLoss(member.spec()).failedOn(failures.of(member.id())))
                .toList();
        return rescheduler
                .placer()
                .scheduler()
                .placeTogether(needs)
                .map(target -> running(group).stream().allMatch(this::hasLostItsLease)
                        ? new InstanceStatus(State.PENDING, target.id(), WHY, node)
                        : new InstanceStatus(State.MOVING, node, WHY, before.before()));
    }

    private static boolean hasFailedOver(PlacedVolume volume) {
        return volume.resource().status().flatMap(VolumeStatus::failover).isPresent();
    }

    private static List<Resource<WorkerInstanceSpec, InstanceStatus>> running(SharingGroup group) {
        return group.members().stream()
                .filter(member -> member.spec().running())
                .toList();
    }

    private boolean hasLostItsLease(Resource<WorkerInstanceSpec, InstanceStatus> member) {
        WorkerSilenceTracker silence = rescheduler.silence();
        return member.status().filter(status -> status.state() == State.MOVING).isPresent()
                && rescheduler.tracker().isLeaseExpired(member.id(), silence.timeouts(node), silence.now());
    }

    private boolean hasCompleteReplicas(SharingGroup group) {
        long now = rescheduler.silence().now();
        long failingFor = running(group).stream()
                .mapToLong(member -> rescheduler.failures().nanosFailing(member.id(), node, now))
                .min()
                .orElse(0);
        Instant lastWrite = rescheduler.time().minusNanos(failingFor);
        return group.volumes().stream()
                .allMatch(volume -> volume.isShared()
                        || volume.replicaReport(rescheduler.resources().view())
                                .filter(replica -> replica.dataFrom()
                                        .filter(lastWrite::isBefore)
                                        .isPresent())
                                .filter(replica -> hasAllSnapshots(replica, volume))
                                .isPresent());
    }

    private static boolean hasAllSnapshots(ObservedVolume replica, PlacedVolume volume) {
        return volume.snapshots().stream()
                .map(VolumeSpec.VolumeSnapshot::id)
                .allMatch(replica.snapshots().orElse(List.of())::contains);
    }
}
