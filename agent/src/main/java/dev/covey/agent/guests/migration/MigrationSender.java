package dev.covey.agent.guests.migration;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.MigrationRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a master's request to copy an instance, and those that share its volumes, to the target of its migration.
 * Thread-safe.
 *
 * @param engines returns the engine of an instance
 * @param wake wakes the reconcilers, which resume an instance whose migration has failed
 */
public record MigrationSender(
        DesiredState desired,
        Function<InstanceItem, MigrationEngine> engines,
        InstanceMarks marks,
        RunRecords runs,
        VolumeStore volumes,
        VolumeReplicator replicator,
        VolumeReplicator.Connector peers,
        Clock clock,
        TaskRunner tasks,
        Runnable wake)
        implements NodeTask {

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws InstanceException, IOException {
        reply.begun();
        List<InstanceItem> instances = new ArrayList<>();
        for (String id : Stream.concat(
                        Stream.of(request.getInstance()), request.getMigration().getCompanionsList().stream())
                .toList()) {
            instances.add(BoundedWait.until(
                    clock,
                    "The source has not heard of the migration.",
                    () -> copying(id, request.getMigration().getNumber())));
        }
        List<VolumeItem> mounted = instances.stream()
                .flatMap(each -> each.getVolumesList().stream())
                .toList();
        Optional<VolumeItem> replicated = mounted.stream()
                .filter(volume ->
                        instances.getFirst().getMigration().getOntoReplicas() && !VolumeStore.isShared(volume))
                .findFirst();
        try (CloseStack held = new CloseStack()) {
            Optional<VolumeReplicator.Claim> replicas = replicated.isPresent()
                    ? Optional.of(held.add(replicator.claim(replicated.get())))
                    : Optional.empty();
            held.add(wake::run);
            for (InstanceItem instance : instances) {
                String id = instance.getId();
                BoundedWait.until(
                        clock,
                        "The instance is busy on its worker.",
                        () -> Optional.of(id).filter(marks::tryLock));
                held.add(() -> marks.unlock(id));
            }
            held.add(volumes.lock(mounted));
            instances.forEach(instance -> runs.expectEnd(instance.getId()));
            wake.run();
            send(divide(instances, replicas), request.getMigration(), reply);
        }
        return 0;
    }

    /** Returns the instance while this worker owns it and the migration with this number is on. */
    Optional<InstanceItem> copying(String id, long number) {
        return desired.get(InstanceReconciler.PREFIX + id)
                .map(Item::getInstance)
                .filter(found -> found.getMigration().getNumber() == number
                        && found.getMigration().getPhase() == MigrationItem.Phase.COPYING);
    }

    private List<OutgoingMigration.Share> divide(
            List<InstanceItem> instances, Optional<VolumeReplicator.Claim> replicas)
            throws InstanceException, IOException {
        Set<String> taken = new HashSet<>();
        List<OutgoingMigration.Share> shares = new ArrayList<>();
        for (InstanceItem instance : instances) {
            List<VolumeItem> own = instance.getVolumesList().stream()
                    .filter(volume -> !VolumeStore.isShared(volume) && taken.add(volume.getId()))
                    .toList();
            shares.add(new OutgoingMigration.Share(
                    instance, offer(instance), own, replicas.filter(_ -> shares.isEmpty())));
        }
        return shares;
    }

    private MigrationOffer offer(InstanceItem instance) throws InstanceException, IOException {
        MigrationOffer offer = engines.apply(instance).offer(instance);
        if (offer.getRunning() && !instance.getRunning()) {
            throw new InstanceException(
                    "Instance '%s' is shutting down. Migrate it when it has stopped.".formatted(instance.getName()));
        }
        // Only its start on the target proves the copy.
        if (!offer.getRunning() && instance.getRunning() && !marks.hasExited(instance.getId())) {
            throw new InstanceException("Instance '%s' should run, but does not. Repair it or stop it first."
                    .formatted(instance.getName()));
        }
        return offer;
    }

    private void send(List<OutgoingMigration.Share> shares, MigrationRequest request, NodeReplyStream reply)
            throws InstanceException, IOException {
        long pausedMillis = connectAndCopy(shares, List.of(), request, reply);
        // From the next message on, the masters may give the instances to the target at any time.
        for (OutgoingMigration.Share share : shares) {
            if (share.offer().getRunning() || !marks.hasExited(share.instance().getId())) {
                marks.set(share.instance(), InstanceMarks.Mark.SENT);
            }
        }
        reply.send(NodeReply.newBuilder()
                .setMigration(MigrationProgress.newBuilder()
                        .setStage(MigrationProgress.Stage.HANDED_OVER)
                        .setPausedMillis(pausedMillis)));
    }

    /** Opens the migration of each further share. A failure to close one must prevent the hand-over. */
    private long connectAndCopy(
            List<OutgoingMigration.Share> shares,
            List<OutgoingMigration> open,
            MigrationRequest request,
            NodeReplyStream reply)
            throws InstanceException, IOException {
        if (open.size() == shares.size()) {
            return copy(new OutgoingGroup(open), reply);
        }
        try (OutgoingMigration next = new OutgoingMigration(this, shares.get(open.size()), request, reply)) {
            return connectAndCopy(
                    shares, Stream.concat(open.stream(), Stream.of(next)).toList(), request, reply);
        }
    }

    /** Returns for how many milliseconds the instances have paused. */
    private long copy(OutgoingGroup group, NodeReplyStream reply) throws InstanceException, IOException {
        OutgoingMigration first = group.members().getFirst();
        try {
            for (OutgoingMigration member : group.members()) {
                member.prepare();
            }
            group.stage(MigrationProgress.Stage.DISKS, "");
            for (OutgoingMigration member : group.members()) {
                member.sendSnapshots();
            }
            engines.apply(first.instance()).send(group);
            for (OutgoingMigration member : group.members()) {
                member.finish();
            }
        } catch (IOException e) {
            group.check(); // it knows why a connection was closed
            throw e;
        }
        if (!group.running().isEmpty()) {
            // Until the hand-over, the source can still resume the instances by itself.
            BoundedWait.until(
                    clock,
                    "No master was available for the switch, so the instance stays where it is.",
                    () -> Optional.of(reply).filter(NodeReplyStream::isAttached));
        }
        return first.pausedMillis();
    }
}
