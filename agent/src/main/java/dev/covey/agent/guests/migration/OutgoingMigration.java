package dev.covey.agent.guests.migration;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.changes.UnknownChangesException;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.volumes.BlockSync;
import dev.covey.agent.guests.volumes.DiskReader;
import dev.covey.agent.guests.volumes.MirrorCheck;
import dev.covey.agent.guests.volumes.RangeTransfer;
import dev.covey.agent.guests.volumes.VolumeReplicator;
import dev.covey.agent.guests.volumes.WritePause;
import dev.covey.agent.guests.watchdog.FreezeGuard;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationCommand;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.MigrationRequest;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The source's side of one migration: its connections to the target, and its progress. One thread drives it. A timer
 * closes all connections when the target becomes unresponsive or the masters abort the migration, so that neither this
 * thread nor the guest's writes wait for a dead peer.
 */
public final class OutgoingMigration implements AutoCloseable {

    private static final Duration PING_INTERVAL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration PING_TIMEOUT = Duration.ofSeconds(10);

    /** Preparing may include the download of an ISO, and finishing the import of an image. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(30);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    private final MigrationSender sender;
    private final InstanceItem instance;
    private final MigrationOffer offer;
    private final List<VolumeItem> localVolumes;
    private final Optional<VolumeReplicator.Claim> replicas;

    /** The changes since each volume was last sent, by its id, where they are known. */
    private final Map<String, ChangeTracker.Cursor> unsent = new HashMap<>();

    private final MigrationRequest request;
    private final NodeReplyStream reply;
    private final Clock clock;
    private final TransferChannel control;
    private final ReentrantLock commands = new ReentrantLock();
    private final Set<TransferChannel> channels = ConcurrentHashMap.newKeySet();
    private final List<TaskRunner.Cancel> timers;
    private volatile String failure = "";
    private MigrationProgress.Stage stage = MigrationProgress.Stage.PREPARE;
    private boolean finished;
    private long reportedAt;
    private long pausedAt;
    private @Nullable FreezeGuard guard;

    /**
     * An instance with its share of the work.
     *
     * @param localVolumes those of its volumes that the target does not see, and no other migration sends
     * @param replicas the replicas that it updates, also for the containers that move with it
     */
    record Share(
            InstanceItem instance,
            MigrationOffer offer,
            List<VolumeItem> localVolumes,
            Optional<VolumeReplicator.Claim> replicas) {}

    OutgoingMigration(MigrationSender sender, Share share, MigrationRequest request, NodeReplyStream reply)
            throws IOException {
        this.sender = sender;
        this.instance = share.instance();
        this.offer = share.offer();
        this.localVolumes = share.localVolumes();
        this.replicas = share.replicas();
        this.request = request;
        this.reply = reply;
        this.clock = sender.clock();
        this.reportedAt = clock.nanos();
        this.pausedAt = reportedAt;
        this.control = open(TransferRequest.newBuilder().setPurpose(TransferRequest.Purpose.MIGRATION));
        this.timers = List.of(
                sender.tasks().every(PING_INTERVAL, this::ping),
                sender.tasks().every(PING_INTERVAL, this::watchMasters));
    }

    /** Returns the instance that moves. */
    public InstanceItem instance() {
        return instance;
    }

    /** Returns the instance as it was described to the target. */
    public MigrationOffer offer() {
        return offer;
    }

    /** Returns the limits that the user has set. */
    public MigrationRequest limits() {
        return request;
    }

    /** Opens another connection to the target, which is closed with the migration at the latest. */
    public TransferChannel open(TransferRequest.Builder purpose) throws IOException {
        return connect(
                instance.getMigration().getTarget(),
                purpose.setSubject(instance.getId()).setMigration(request.getNumber()));
    }

    private TransferChannel connect(TransferEndpoint target, TransferRequest.Builder purpose) throws IOException {
        TransferChannel channel = sender.peers().open(target, purpose);
        channels.add(channel);
        if (!failure.isEmpty()) {
            channel.close();
        }
        return channel;
    }

    /** Has the target get ready for the instance. */
    void prepare() throws IOException {
        command(MigrationCommand.newBuilder().setPrepare(offer));
    }

    /** Has the target complete the instance. It answers no ping afterwards. */
    void finish() throws IOException {
        command(MigrationCommand.newBuilder().setFinish(true));
        finished = true;
    }

    private void command(MigrationCommand.Builder command) throws IOException {
        commands.lock();
        try {
            control.readTimeout(command.hasPing() ? PING_TIMEOUT : COMMAND_TIMEOUT);
            control.send(command.build());
            control.awaitSuccess();
        } catch (IOException e) {
            // Recorded before the next ping can fail too, and hide the cause.
            fail(command.hasPing() ? "The target stopped responding." : TaskException.reason(e));
            throw e;
        } finally {
            commands.unlock();
        }
    }

    private void ping() {
        try {
            command(MigrationCommand.newBuilder().setPing(true));
        } catch (IOException e) {
            // The next check throws it.
        }
    }

    private void watchMasters() {
        if (reply.isDisconnected()
                || sender.copying(instance.getId(), request.getNumber()).isEmpty()) {
            fail("The migration was cancelled.");
        }
    }

    private synchronized void fail(String why) {
        failure = failure.isEmpty() ? why : failure;
        channels.forEach(TransferChannel::close);
    }

    /** Throws if the migration cannot succeed any more. */
    public void check() throws IOException {
        if (!finished && (!failure.isEmpty() || Thread.currentThread().isInterrupted())) {
            throw new IOException(failure.isEmpty() ? "The source is shutting down." : failure);
        }
    }

    /** Begins a stage, with a line for the operation's log, which may be empty. */
    public void stage(MigrationProgress.Stage next, String text) throws IOException {
        stage = next;
        reportedAt = clock.nanos();
        reply.send(NodeReply.newBuilder()
                .setMigration(MigrationProgress.newBuilder().setStage(next).setText(text)));
    }

    /** Adds a line to the operation's log. */
    public void note(String text) throws IOException {
        stage(stage, text);
    }

    /** Checks the migration, and every few seconds logs how much is done. */
    public void progress(String what, long doneBytes, long totalBytes) throws IOException {
        check();
        if (clock.since(reportedAt).compareTo(REPORT_INTERVAL) >= 0) {
            stage(stage, "%s: %d of %d MiB".formatted(what, doneBytes >> 20, totalBytes >> 20));
        }
    }

    /** Keeps a guard, which resumes the instance without this agent, until the migration closes. */
    public void guardWith(FreezeGuard started) {
        guard = started;
    }

    /** Returns whether a master is following the migration now. */
    public boolean hasMaster() {
        return reply.isAttached();
    }

    /**
     * Waits until a master is attached. Call it before a step that stops the instance, because only a master can end
     * the pause.
     */
    public void awaitMaster() throws IOException {
        while (!hasMaster()) {
            check();
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    /** Records that the instance has stopped serving just now. */
    public void paused() {
        pausedAt = clock.nanos();
    }

    long pausedMillis() {
        return clock.since(pausedAt).toMillis();
    }

    /** Returns the volumes that it sends. */
    public List<VolumeItem> localVolumes() {
        return localVolumes;
    }

    /** Sends the volumes' snapshots, oldest first, each as its difference from the one before. */
    void sendSnapshots() throws IOException {
        for (VolumeItem volume : localVolumes()) {
            for (String id : volume.getSnapshotsList()) {
                sendDisk(
                        "A snapshot of volume '%s'".formatted(volume.getName()),
                        sender.volumes().backend(volume).snapshotPath(volume.getCopy(), id),
                        volume.getSize(),
                        volumeRequest(volume).setSnapshot(id));
            }
        }
    }

    /** Compares a volume with its mirror on the target, and returns the check to be finished. */
    public MirrorCheck beginCheck(VolumeItem volume) throws IOException {
        MirrorCheck check = new MirrorCheck(
                sender.volumes().path(volume),
                volume.getSize(),
                open(volumeRequest(volume).setPurpose(TransferRequest.Purpose.MIGRATION_CHECK)));
        check.begin((examined, _) ->
                progress("Checksums of volume '%s'".formatted(volume.getName()), examined, volume.getSize()));
        return check;
    }

    /** Returns whether the target continues from the volumes' replicas, which {@link #updateReplicas} keeps valid. */
    public boolean isOntoReplicas() {
        return instance.getMigration().getOntoReplicas();
    }

    /** Replicates the volumes once, and returns the bytes of data that it has sent. */
    public long updateReplicas(WritePause pause) throws IOException {
        long largest = replicas.orElseThrow().volumes().stream()
                .mapToLong(VolumeItem::getSize)
                .max()
                .orElse(0);
        return replicas.orElseThrow().send(this::connect, pause, paced("The replicas", largest));
    }

    /** Sends what differs between the volumes and their copies, and returns its size in bytes. */
    public long sendVolumes() throws IOException {
        if (isOntoReplicas()) {
            return replicas.isEmpty()
                    ? 0
                    : updateReplicas(sender.volumes().pauseOf(replicas.get().volumes()));
        }
        long sent = 0;
        for (VolumeItem volume : localVolumes()) {
            BlockSync.Progress progress = paced("Volume '%s'".formatted(volume.getName()), volume.getSize());
            try {
                sent += sendChanges(volume, progress);
            } catch (UnknownChangesException e) {
                sent += compare(volume, progress);
            }
        }
        return sent;
    }

    private long sendChanges(VolumeItem volume, BlockSync.Progress progress) throws IOException {
        BlockSet changed = Optional.ofNullable(unsent.get(volume.getId()))
                .orElseThrow(UnknownChangesException::new)
                .take();
        try (TransferChannel channel =
                open(volumeRequest(volume).setPurpose(TransferRequest.Purpose.MIGRATION_CHANGES))) {
            return RangeTransfer.send(
                    sink -> DiskReader.copy(sender.volumes().path(volume), changed, volume.getSize(), sink),
                    channel,
                    progress);
        }
    }

    private long compare(VolumeItem volume, BlockSync.Progress progress) throws IOException {
        try (TransferChannel channel = open(volumeRequest(volume))) {
            try {
                unsent.put(volume.getId(), sender.volumes().follow(volume));
            } catch (UnknownChangesException e) {
                // The next pass compares everything again.
            }
            return BlockSync.send(sender.volumes().path(volume), volume.getSize(), channel, progress);
        }
    }

    private static TransferRequest.Builder volumeRequest(VolumeItem volume) {
        return TransferRequest.newBuilder()
                .setPurpose(TransferRequest.Purpose.MIGRATION_VOLUME)
                .setVolume(volume.getId());
    }

    /** Sends what differs of one disk or file, within the rate limit, and returns its size in bytes. */
    public long sendDisk(String what, Path disk, long bytes, TransferRequest.Builder purpose) throws IOException {
        try (TransferChannel channel = open(purpose)) {
            return BlockSync.send(disk, bytes, channel, paced(what, bytes));
        }
    }

    private BlockSync.Progress paced(String what, long bytes) {
        long start = clock.nanos();
        return (examined, sent) -> {
            progress(what, examined, bytes);
            if (request.getMaxBytesPerSecond() > 0) {
                Duration ahead = Duration.ofMillis(sent * 1000 / request.getMaxBytesPerSecond())
                        .minus(clock.since(start));
                TaskRunner.pause(ahead.isPositive() ? ahead : Duration.ZERO);
            }
        };
    }

    /** Throws if the guard has resumed the instance, which must then not be handed over. */
    @Override
    public void close() throws IOException {
        timers.forEach(TaskRunner.Cancel::cancel);
        unsent.values().forEach(ChangeTracker.Cursor::close);
        channels.forEach(TransferChannel::close);
        if (guard != null) {
            guard.close();
        }
    }
}
