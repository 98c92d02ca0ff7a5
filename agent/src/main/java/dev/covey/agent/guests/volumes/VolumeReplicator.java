package dev.covey.agent.guests.volumes;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ReplicationItem;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots of volumes to their replicas on schedule, and receives snapshots from other workers. It needs no
 * master. Thread-safe.
 */
public final class VolumeReplicator {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeReplicator.class);

    /** Keeps the first snapshot away from the start or the migration that brought the volume here. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    private final DesiredState desired;
    private final VolumeStore store;
    private final TransferClient client;
    private final LongSupplier clusterMillis;
    private final TaskRunner tasks;
    private final Map<Schedule, Long> due = new ConcurrentHashMap<>();
    private final Map<Schedule, Failure> failures = new ConcurrentHashMap<>();
    private final Set<String> sending = ConcurrentHashMap.newKeySet();
    private final Map<String, TransferChannel> receiving = new ConcurrentHashMap<>();

    /** Why the last replication failed, and whether the other worker had accepted it. */
    private record Failure(String why, boolean accepted) {}

    private record Schedule(String copy, ReplicationItem replication) {
        static Schedule of(VolumeItem volume) {
            return new Schedule(volume.getCopy(), volume.getReplication());
        }
    }

    /** Creates a replicator that dates replicas by {@code clusterMillis}. */
    public VolumeReplicator(
            DesiredState desired,
            VolumeStore store,
            TransferClient client,
            LongSupplier clusterMillis,
            TaskRunner tasks) {
        this.desired = desired;
        this.store = store;
        this.client = client;
        this.clusterMillis = clusterMillis;
        this.tasks = tasks;
    }

    /** Starts the replications that are due. */
    void sendDue(long now) {
        List<VolumeItem> replicated = replicated();
        Set<Schedule> schedules = replicated.stream().map(Schedule::of).collect(Collectors.toSet());
        due.keySet().retainAll(schedules);
        failures.keySet().retainAll(schedules);
        for (VolumeItem volume : replicated) {
            if (now - due.computeIfAbsent(Schedule.of(volume), _ -> now + FIRST_DELAY.toNanos()) >= 0
                    && sending.add(volume.getId())) {
                tasks.executeHeavy(() -> {
                    try {
                        sendClaimed(volume);
                    } catch (IOException e) {
                        LOG.warn("cannot replicate volume {}: {}", volume.getName(), e.toString());
                    }
                });
            }
        }
    }

    /** Returns the cluster time in milliseconds, by which copies are dated. */
    long clusterMillis() {
        return clusterMillis.getAsLong();
    }

    private List<VolumeItem> replicated() {
        return desired.withPrefix(VolumeReconciler.PREFIX).items().values().stream()
                .map(Item::getVolume)
                .filter(volume -> volume.hasReplication() && store.isReady(volume))
                .toList();
    }

    /**
     * Updates all replicas side by side, and blocks for at most {@code timeout}. A worker does this after it has shut
     * its instances down, so that a failover loses nothing if the worker never returns.
     */
    public void sendAll(Duration timeout) {
        long start = client.clock().nanos();
        Set<VolumeItem> left = ConcurrentHashMap.newKeySet();
        for (VolumeItem volume : replicated()) {
            left.add(volume);
            tasks.executeHeavy(() -> {
                try {
                    send(volume);
                } catch (IOException e) {
                    LOG.warn("cannot replicate volume {}: {}", volume.getName(), e.toString());
                } finally {
                    left.remove(volume);
                }
            });
        }
        while (!left.isEmpty() && client.clock().since(start).compareTo(timeout) < 0) {
            TaskRunner.pause(Duration.ofMillis(100));
        }
    }

    /** Returns why a volume's last replication failed; empty if it did not. */
    String failure(VolumeItem volume) {
        return Optional.ofNullable(failures.get(Schedule.of(volume)))
                .map(Failure::why)
                .orElse("");
    }

    /** Updates a volume's replica now, after a replication that is in progress. Blocks. */
    void send(VolumeItem volume) throws IOException {
        while (!sending.add(volume.getId())) {
            TaskRunner.pause(Duration.ofMillis(100));
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("This worker is shutting down.");
            }
        }
        sendClaimed(volume);
    }

    private void sendClaimed(VolumeItem volume) throws IOException {
        Schedule schedule = Schedule.of(volume);
        long start = client.clock().nanos();
        due.put(
                schedule,
                start
                        + Duration.ofSeconds(volume.getReplication().getIntervalSeconds())
                                .toNanos());
        boolean accepted = false;
        // Connecting first spares the guest a snapshot while the other worker is offline.
        try (TransferChannel channel = client.open(
                        volume.getReplication().getTarget(),
                        TransferRequest.newBuilder()
                                .setPurpose(TransferRequest.Purpose.REPLICA)
                                .setSubject(volume.getId())
                                .setFirmwareVariables(ByteString.copyFrom(store.firmwareVariables(volume))));
                VolumeStore.TemporarySnapshot snapshot = store.temporarySnapshot(List.of(volume))) {
            accepted = true;
            // A first copy can take hours, and must not show a connection error meanwhile.
            failures.computeIfPresent(schedule, (_, last) -> last.accepted() ? last : null);
            channel.readTimeout(STALL_TIMEOUT);
            BlockSync.send(snapshot.path(volume), volume.getSize(), channel, (_, _) -> {});
            failures.remove(schedule);
        } catch (IOException e) {
            failures.put(schedule, new Failure("Replication failed. " + TaskException.reason(e), accepted));
            due.put(schedule, client.clock().nanos() + RETRY_INTERVAL.toNanos());
            throw e;
        } finally {
            sending.remove(volume.getId());
        }
    }

    /**
     * Receives an update of a replica. It takes effect only when it is complete, so a sender that dies midway leaves
     * the previous data intact.
     */
    public void receive(String node, TransferRequest request, TransferChannel channel) throws IOException {
        VolumeItem replica = replicaFrom(node, request.getSubject());
        long dataFrom = clusterMillis.getAsLong(); // the snapshot is taken after the answer
        TransferChannel earlier = receiving.putIfAbsent(replica.getCopy(), channel);
        if (earlier != null) {
            earlier.close(); // its sender has given up, or would not ask again
            throw new IOException("An earlier replication was still in progress.");
        }
        try {
            channel.reply("");
            long bytes = BlockSync.acceptSize(channel, replica.getSize(), replica.getSize());
            channel.readTimeout(STALL_TIMEOUT);
            VolumeRecords records = store.records(replica.getCopy());
            if (records.dataMillis() == 0) {
                BlockSync.receive(store.path(replica), bytes, channel);
            } else {
                receiveUpdate(node, replica, channel);
            }
            store.saveFirmwareVariables(replica, request.getFirmwareVariables().toByteArray());
            records.dated(Math.max(1, dataFrom));
            channel.reply("");
        } finally {
            receiving.remove(replica.getCopy());
        }
    }

    private void receiveUpdate(String node, VolumeItem replica, TransferChannel channel) throws IOException {
        VolumeRecords records = store.records(replica.getCopy());
        try {
            try (FileChannel base = FileChannel.open(store.path(replica));
                    DataOutputStream journal = new DataOutputStream(Files.newOutputStream(records.incomingJournal()))) {
                BlockSync.receive(base, replica.getSize(), channel, (offset, block) -> {
                    journal.writeLong(offset);
                    journal.write(block);
                    return BlockSync.hash(block);
                });
            }
            try (VolumeStore.Locks _ = store.lock(List.of(replica))) {
                // After a failover this copy is the volume, and its old worker has no say.
                if (!replicaFrom(node, replica.getId()).getCopy().equals(replica.getCopy())) {
                    throw new IOException("The replica has been replaced.");
                }
                records.commitJournal();
                store.finishPending(replica);
            }
        } finally {
            Files.deleteIfExists(records.incomingJournal());
        }
    }

    private VolumeItem replicaFrom(String node, String volume) throws IOException {
        VolumeItem replica = desired.get(VolumeReconciler.REPLICA_PREFIX + volume)
                .map(Item::getVolume)
                .filter(found -> found.getPrimaryNode().equals(node))
                .orElseThrow(
                        () -> new IOException("The other worker expects no replica of this volume" + " from here."));
        if (store.records(replica.getCopy()).isPromoted()) {
            throw new IOException(
                    "The replica has newer data, from a failover that this restored cluster does not know. It is in %s."
                            .formatted(store.path(replica)));
        }
        if (!store.isReady(replica)) {
            throw new IOException(
                    "The replica is not ready. " + store.failure(replica).orElse(""));
        }
        return replica;
    }
}
