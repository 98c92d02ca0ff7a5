package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.changes.BlockSet;
import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.ReplicaContent;
import dev.covey.wire.v1.UpdateCommand;
import dev.covey.wire.v1.VolumeItem;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one update of a group's replicas, at a cost that follows what has changed (decision 120). It reads the volumes
 * while the guest writes, and repeats that for what was written meanwhile. The last changes go into local spool files
 * during a {@link WritePause}, so the guest never waits for the network. For one thread.
 */
final class OutgoingUpdate implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(OutgoingUpdate.class);

    /** Fewer changes than this are spooled even on a disk that is down to its reserve. */
    private static final long SMALL_SPOOL_BYTES = 64L << 20;

    private final VolumeStore store;
    private final List<VolumeItem> volumes;
    private final TransferChannel channel;
    private final BlockSync.Progress progress;
    private final List<Part> parts = new ArrayList<>();
    private long sent;

    /** One volume of the update, at its position in the request. */
    private record Part(int index, VolumeItem volume, ReplicaContent replica, ChangeTracker.Cursor cursor) {}

    /** Creates an update on a connection whose receiver has just described its replicas. */
    OutgoingUpdate(VolumeStore store, List<VolumeItem> volumes, TransferChannel channel, BlockSync.Progress progress) {
        this.store = store;
        this.volumes = volumes;
        this.channel = channel;
        this.progress = progress;
    }

    /**
     * Sends the update, and returns its bytes of data once the receiver has applied it.
     *
     * @param cursors one for each volume
     * @throws UnknownChangesException if the writes cannot be tracked; the replicas keep their data
     */
    long send(List<ChangeTracker.Cursor> cursors, WritePause pause) throws IOException {
        List<ReplicaContent> replicas = channel.lastReply().getReplicasList();
        if (replicas.size() != volumes.size()) {
            throw new IOException("The other worker has not described each replica.");
        }
        for (VolumeItem volume : volumes) {
            ReplicaContent replica = replicas.get(parts.size());
            if (replica.getSize() != volume.getSize()) {
                throw new IOException("The other worker has not applied the volume's new size yet.");
            }
            parts.add(new Part(parts.size(), volume, replica, cursors.get(parts.size())));
        }
        for (Part part : parts) {
            sendDifference(part);
        }
        WritePause.Round.converge(this::sendChanges);
        for (Part part : parts) {
            Files.deleteIfExists(spool(part));
            DiskFiles.extend(spool(part), 0);
        }
        command(UpdateCommand.newBuilder().setDate(true));
        pause.around(this::spoolChanges);
        String version = store.newVersion();
        for (Part part : parts) {
            // A file system that has grown does not fit into the replica.
            if (DiskFiles.size(store.path(part.volume())) > part.volume().getSize()) {
                throw new IOException("Volume '%s' has grown meanwhile."
                        .formatted(part.volume().getName()));
            }
            store.changes(part.volume()).name(version, part.cursor());
            sendSpool(part);
        }
        command(UpdateCommand.newBuilder().setApply(version));
        for (VolumeItem volume : volumes) {
            store.changes(volume).keepOnly(version);
        }
        return sent;
    }

    private void sendDifference(Part part) throws IOException {
        VolumeItem volume = part.volume();
        ChangeTracker tracker = store.changes(volume);
        tracker.keepOnly(part.replica().getVersion());
        Optional<BlockSet> changes = tracker.since(part.replica().getVersion());
        if (changes.isPresent()) {
            sendRanges(part, changes.get());
        } else if (part.replica().getBlank()) {
            BlockSet all = new BlockSet();
            all.add(0, volume.getSize());
            sendRanges(part, all);
        } else {
            LOG.info("comparing all of volume {} with its replica, because its changes are unknown", volume.getName());
            channel.send(UpdateCommand.newBuilder().setCompare(part.index()).build());
            sent += BlockSync.send(store.path(volume), volume.getSize(), channel, this::advanced);
        }
    }

    private long sendChanges() throws IOException {
        long before = sent;
        for (Part part : parts) {
            sendRanges(part, part.cursor().take());
        }
        return sent - before;
    }

    private long spoolChanges() throws IOException {
        long bytes = 0;
        for (Part part : parts) {
            BlockSet changed = part.cursor().take();
            if (changed.bytes() > SMALL_SPOOL_BYTES && !DiskReserve.hasRoom(spool(part), changed.bytes())) {
                throw new IOException("The volume's worker has no room for the latest changes.");
            }
            try (DataOutputStream out = appendTo(part)) {
                DiskReader.copy(
                        store.path(part.volume()), changed, part.volume().getSize(), new RangeStream(out));
            }
            bytes += changed.bytes();
        }
        return bytes;
    }

    private DataOutputStream appendTo(Part part) throws IOException {
        return new DataOutputStream(new BufferedOutputStream(
                Files.newOutputStream(spool(part), StandardOpenOption.APPEND), DiskFiles.BLOCK_BYTES));
    }

    private void sendSpool(Part part) throws IOException {
        try (DataOutputStream out = appendTo(part)) {
            new RangeStream(out).end();
        }
        sendRanges(part, sink -> RangeStream.read(spool(part), part.volume().getSize(), sink));
    }

    private void sendRanges(Part part, BlockSet ranges) throws IOException {
        if (ranges.bytes() > 0) {
            sendRanges(
                    part,
                    sink -> DiskReader.copy(
                            store.path(part.volume()), ranges, part.volume().getSize(), sink));
        }
    }

    private void sendRanges(Part part, RangeTransfer.Source ranges) throws IOException {
        channel.send(UpdateCommand.newBuilder().setRanges(part.index()).build());
        sent += RangeTransfer.send(ranges, channel, this::advanced);
    }

    private void advanced(long examined, long more) throws IOException {
        progress.advanced(examined, sent + more);
    }

    private void command(UpdateCommand.Builder command) throws IOException {
        channel.send(command.build());
        channel.awaitSuccess();
    }

    private Path spool(Part part) {
        return store.records(part.volume().getCopy()).spool();
    }

    @Override
    public void close() throws IOException {
        for (Part part : parts) {
            Files.deleteIfExists(spool(part));
        }
    }
}
