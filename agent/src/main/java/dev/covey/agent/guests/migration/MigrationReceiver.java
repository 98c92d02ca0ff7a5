package dev.covey.agent.guests.migration;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceMarks;
import dev.covey.agent.guests.instances.InstanceReconciler;
import dev.covey.agent.guests.instances.RangeCheck;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferServer;
import dev.covey.agent.guests.volumes.BlockSync;
import dev.covey.agent.guests.volumes.DiskFiles;
import dev.covey.agent.guests.volumes.MirrorCheck;
import dev.covey.agent.guests.volumes.RangeTransfer;
import dev.covey.agent.guests.volumes.ReplicaSnapshots;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.MigrationCommand;
import dev.covey.wire.v1.MigrationItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.TransferReply;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Receives the instances that migrate to this worker. It never starts an instance. The reconciler does that, once the
 * masters have assigned the instance to this worker. Thread-safe.
 */
public final class MigrationReceiver implements TransferServer.Handler {

    /** The source pings every second. */
    private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(12);

    private final DesiredState desired;
    private final Function<InstanceItem, MigrationEngine> engines;
    private final InstanceMarks marks;
    private final VolumeStore volumes;
    private final Clock clock;
    private final RangeCheck ranges;
    private final Runnable wake;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();

    private record Session(InstanceItem instance, MigrationEngine.Arrival arrival, Set<TransferChannel> channels) {}

    /** Creates a receiver that calls {@code wake} when the reconcilers may have work. */
    public MigrationReceiver(
            DesiredState desired,
            Function<InstanceItem, MigrationEngine> engines,
            InstanceMarks marks,
            VolumeStore volumes,
            RangeCheck ranges,
            Clock clock,
            Runnable wake) {
        this.desired = desired;
        this.engines = engines;
        this.marks = marks;
        this.volumes = volumes;
        this.clock = clock;
        this.ranges = ranges;
        this.wake = wake;
    }

    @Override
    public void serve(String node, TransferRequest request, TransferChannel channel) throws IOException {
        InstanceItem instance =
                BoundedWait.until(clock, "The target expects no such migration.", () -> expected(node, request));
        if (request.getPurpose() == TransferRequest.Purpose.MIGRATION) {
            control(instance, channel);
            return;
        }
        Session session = sessions.get(instance.getId());
        if (session == null || !session.instance().getMigration().equals(instance.getMigration())) {
            throw new IOException("The target has given up the migration.");
        }
        session.channels().add(channel);
        switch (request.getPurpose()) {
            case MIGRATION_VOLUME -> receiveVolume(instance, request, channel);
            case MIGRATION_CHANGES -> {
                VolumeItem volume = newCopy(instance, request);
                channel.reply("");
                RangeTransfer.receive(volumes.pathToOverwrite(volume), volume.getSize(), channel);
                channel.reply("");
            }
            case MIGRATION_CHECK -> {
                Path mirror = volumes.path(newCopy(instance, request));
                channel.reply("");
                MirrorCheck.serve(mirror, channel);
            }
            default -> session.arrival().serve(request.getPurpose(), channel);
        }
    }

    private Optional<InstanceItem> expected(String node, TransferRequest request) {
        return desired.get(InstanceReconciler.HELD_PREFIX + request.getSubject())
                .map(Item::getInstance)
                .filter(found -> found.getMigration().getNumber() == request.getMigration()
                        && found.getMigration().getPhase() == MigrationItem.Phase.COPYING
                        && found.getMigration().getSource().equals(node));
    }

    private void control(InstanceItem instance, TransferChannel channel) throws IOException {
        BoundedWait.until(
                clock,
                "The target is busy with an earlier migration of the instance.",
                () -> Optional.of(instance.getId()).filter(marks::tryLock));
        try {
            channel.readTimeout(SILENCE_TIMEOUT);
            channel.reply("");
            MigrationOffer offer = awaitCommand(channel).getPrepare();
            ranges.admit(instance.getNetwork());
            awaitVolumes(instance);
            Session session = new Session(
                    instance, engines.apply(instance).receive(instance, offer), ConcurrentHashMap.newKeySet());
            complete(session, offer, channel);
        } catch (InstanceException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            marks.unlock(instance.getId());
            wake.run();
        }
        channel.reply("");
    }

    private void complete(Session session, MigrationOffer offer, TransferChannel channel)
            throws IOException, InstanceException {
        boolean finished = false;
        sessions.put(session.instance().getId(), session);
        try {
            // Written now, to keep it out of the pause. Only a finished migration is ever
            // committed.
            marks.set(
                    session.instance(),
                    offer.getRunning() ? InstanceMarks.Mark.RECEIVED : InstanceMarks.Mark.RECEIVED_STOPPED);
            channel.reply("");
            if (!awaitCommand(channel).hasFinish()) {
                throw new IOException("The source sent an unexpected command.");
            }
            session.arrival().finish();
            finished = true;
        } finally {
            sessions.remove(session.instance().getId());
            session.channels().forEach(TransferChannel::close);
            if (!finished) {
                session.arrival().abort();
            }
        }
    }

    /** Answers pings, and returns the next other command. */
    private static MigrationCommand awaitCommand(TransferChannel channel) throws IOException {
        MigrationCommand command = MigrationCommand.parseFrom(channel.receive());
        while (command.hasPing()) {
            channel.reply("");
            command = MigrationCommand.parseFrom(channel.receive());
        }
        return command;
    }

    private void awaitVolumes(InstanceItem instance) throws IOException {
        for (VolumeItem volume : instance.getVolumesList()) {
            BoundedWait.until(
                    clock,
                    "The target is too slow to create volume '%s'.".formatted(volume.getName()),
                    () -> Optional.of(volume)
                            .filter(each -> volumes.isReady(each)
                                    || volumes.failure(each).isPresent()));
            if (!volumes.isReady(volume)) {
                throw new IOException("The target cannot use volume '%s': %s"
                        .formatted(volume.getName(), volumes.failure(volume).orElse("")));
            }
        }
    }

    private static VolumeItem newCopy(InstanceItem instance, TransferRequest request) throws IOException {
        return instance.getVolumesList().stream()
                .filter(each -> each.getId().equals(request.getVolume()) && each.getCreate())
                .findFirst()
                .orElseThrow(() -> new IOException("The target expects no such volume."));
    }

    private void receiveVolume(InstanceItem instance, TransferRequest request, TransferChannel channel)
            throws IOException {
        VolumeItem volume = newCopy(instance, request);
        if (!request.getSnapshot().isEmpty() && !volume.getSnapshotsList().contains(request.getSnapshot())) {
            throw new IOException("The target expects no such snapshot.");
        }
        channel.send(TransferReply.newBuilder().setTakesChanges(true).build());
        if (instance.getMigration().getOntoReplicas() && !request.getSnapshot().isEmpty()) {
            new ReplicaSnapshots(volumes)
                    .receive(volume, request.getSnapshot(), channel); // the replica must stay valid
            channel.reply("");
            return;
        }
        long bytes = BlockSync.acceptSize(channel, volume.getSize(), volume.getSize());
        BlockSync.receive(volumes.pathToOverwrite(volume), bytes, channel);
        if (!request.getSnapshot().isEmpty()) {
            // A waiting QEMU has the disk open, but writes nothing before the last snapshot is
            // here.
            volumes.snapshotQuiet(volume, request.getSnapshot());
            DiskFiles.sync(volumes.backend(volume).snapshotPath(volume.getCopy(), request.getSnapshot()));
        }
        channel.reply("");
    }
}
