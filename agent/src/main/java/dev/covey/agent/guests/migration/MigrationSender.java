package dev.covey.agent.guests.migration;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.RunRecords;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationCommand;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.MigrationRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs a master's request to copy an instance to the target of its migration. Thread-safe.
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
        TransferClient client,
        TaskRunner tasks,
        Runnable wake)
        implements NodeTask {

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws InstanceException, IOException {
        reply.begun();
        String id = request.getInstance();
        InstanceItem instance = BoundedWait.until(
                client.clock(),
                "The source has not heard of the migration.",
                () -> copying(id, request.getMigration().getNumber()));
        Optional<VolumeItem> replicated = instance.getVolumesList().stream()
                .filter(volume -> instance.getMigration().getOntoReplicas() && !VolumeStore.isShared(volume))
                .findFirst();
        try (VolumeReplicator.Claim replicas = replicated.isPresent() ? replicator.claim(replicated.get()) : null) {
            sendLocked(instance, Optional.ofNullable(replicas), request.getMigration(), reply);
        }
        return 0;
    }

    private void sendLocked(
            InstanceItem instance,
            Optional<VolumeReplicator.Claim> replicas,
            MigrationRequest request,
            NodeReplyStream reply)
            throws InstanceException, IOException {
        String id = instance.getId();
        BoundedWait.until(
                client.clock(),
                "The instance is busy on its worker.",
                () -> Optional.of(id).filter(marks::tryLock));
        try (VolumeStore.Locks _ = volumes.lock(instance.getVolumesList())) {
            runs.expectEnd(id);
            wake.run();
            send(instance, replicas, request, reply);
        } finally {
            marks.unlock(id);
            wake.run();
        }
    }

    /** Returns the instance while this worker owns it and the migration with this number is on. */
    Optional<InstanceItem> copying(String id, long number) {
        return desired.get(InstanceReconciler.PREFIX + id)
                .map(Item::getInstance)
                .filter(found -> found.getMigration().getNumber() == number
                        && found.getMigration().getPhase() == MigrationItem.Phase.COPYING);
    }

    private void send(
            InstanceItem instance,
            Optional<VolumeReplicator.Claim> replicas,
            MigrationRequest request,
            NodeReplyStream reply)
            throws InstanceException, IOException {
        MigrationEngine engine = engines.apply(instance);
        MigrationOffer offer = engine.offer(instance);
        if (offer.getRunning() && !instance.getRunning()) {
            throw new InstanceException("The instance is shutting down. Migrate it when it has stopped.");
        }
        // Only its start on the target proves the copy.
        if (!offer.getRunning() && instance.getRunning() && !marks.hasExited(instance.getId())) {
            throw new InstanceException("The instance should run, but does not. Repair it or stop it first.");
        }
        long pausedMillis;
        try (OutgoingMigration migration = new OutgoingMigration(this, instance, replicas, request, reply)) {
            try {
                migration.command(MigrationCommand.newBuilder().setPrepare(offer));
                migration.stage(MigrationProgress.Stage.DISKS, "");
                migration.sendSnapshots();
                engine.send(instance, offer, migration);
                migration.command(MigrationCommand.newBuilder().setFinish(true));
            } catch (IOException e) {
                migration.check(); // it knows why a connection was closed
                throw e;
            }
            if (offer.getRunning()) {
                // Until the hand-over, the source can still resume the instance by itself.
                BoundedWait.until(
                        client.clock(),
                        "No master was available for the switch, so the instance stays where it" + " is.",
                        () -> Optional.of(reply).filter(NodeReplyStream::isAttached));
            }
            pausedMillis = migration.pausedMillis();
        }
        // From the next message on, the masters may give the instance to the target at any time.
        if (offer.getRunning() || !marks.hasExited(instance.getId())) {
            marks.set(instance, InstanceMarks.Mark.SENT);
        }
        reply.send(NodeReply.newBuilder()
                .setMigration(MigrationProgress.newBuilder()
                        .setStage(MigrationProgress.Stage.HANDED_OVER)
                        .setPausedMillis(pausedMillis)));
    }
}
