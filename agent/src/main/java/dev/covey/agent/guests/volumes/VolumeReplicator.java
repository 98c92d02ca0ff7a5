package dev.covey.agent.guests.volumes;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.transfer.TransferClient;
import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferEndpoint;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends snapshots of volumes to their {@link ReplicaReceiver}s on schedule, one {@link ReplicationGroup} at a time. It
 * needs no master. Thread-safe.
 */
public final class VolumeReplicator {
    /** How long a transfer may carry no data. */
    static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    private static final Logger LOG = LoggerFactory.getLogger(VolumeReplicator.class);

    /** Keeps the first snapshot away from the start or the migration that brought the volume here. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final DesiredState desired;
    private final VolumeStore store;
    private final Connector connector;
    private final Clock clock;
    private final TaskRunner tasks;
    private final Map<Schedule, Long> due = new ConcurrentHashMap<>();
    private final Map<Schedule, Failure> failures = new ConcurrentHashMap<>();

    /** The ids of the volumes that are being sent. */
    private final Set<String> sending = new HashSet<>();

    /** Opens connections to other workers, as {@link TransferClient#open} does. */
    @FunctionalInterface
    public interface Connector {
        /** Returns once the target has accepted the request. */
        TransferChannel open(TransferEndpoint target, TransferRequest.Builder request) throws IOException;
    }

    /** Why the last replication failed, and whether the other worker had accepted it. */
    private record Failure(String why, boolean accepted) {}

    /** A group that changes in any of these is due at once. */
    private record Schedule(List<String> copies, TransferEndpoint target, Duration interval) {
        static Schedule of(ReplicationGroup group) {
            return new Schedule(group.copies(), group.target(), group.interval());
        }
    }

    /** Creates a replicator, which sends nothing by itself. */
    public VolumeReplicator(
            DesiredState desired, VolumeStore store, Connector connector, Clock clock, TaskRunner tasks) {
        this.desired = desired;
        this.store = store;
        this.connector = connector;
        this.clock = clock;
        this.tasks = tasks;
    }

    /** Starts the replications that are due. */
    void sendDue(long now) {
        List<ReplicationGroup> groups = readyGroups();
        Set<Schedule> schedules = groups.stream().map(Schedule::of).collect(Collectors.toSet());
        due.keySet().retainAll(schedules);
        failures.keySet().retainAll(schedules);
        for (ReplicationGroup group : groups) {
            if (now - due.computeIfAbsent(Schedule.of(group), _ -> now + FIRST_DELAY.toNanos()) >= 0
                    && tryClaim(group)) {
                tasks.executeHeavy(() -> {
                    try {
                        sendClaimed(group);
                    } catch (IOException e) {
                        LOG.warn("cannot replicate the volumes {}: {}", group.names(), e.toString());
                    }
                });
            }
        }
    }

    private List<ReplicationGroup> readyGroups() {
        return ReplicationGroup.all(desired).stream()
                .filter(group -> group.volumes().stream().allMatch(store::isReady))
                .toList();
    }

    /**
     * Updates all replicas side by side, and blocks for at most {@code timeout}. A worker does this after it has shut
     * its instances down, so that a failover loses nothing if the worker never returns.
     */
    public void sendAll(Duration timeout) {
        long start = clock.nanos();
        Set<ReplicationGroup> left = ConcurrentHashMap.newKeySet();
        for (ReplicationGroup group : readyGroups()) {
            left.add(group);
            tasks.executeHeavy(() -> {
                try {
                    send(group);
                } catch (IOException e) {
                    LOG.warn("cannot replicate the volumes {}: {}", group.names(), e.toString());
                } finally {
                    left.remove(group);
                }
            });
        }
        while (!left.isEmpty() && clock.since(start).compareTo(timeout) < 0) {
            TaskRunner.pause(POLL_INTERVAL);
        }
    }

    /** Returns why the last replication of a volume's group failed; empty if it did not. */
    String failure(VolumeItem volume) {
        return failures.entrySet().stream()
                .filter(each -> each.getKey().copies().contains(volume.getCopy()))
                .map(each -> each.getValue().why())
                .findFirst()
                .orElse("");
    }

    /** Updates the replicas of a volume's group now, after a replication that is in progress. Blocks. */
    void send(VolumeItem volume) throws IOException {
        send(ReplicationGroup.all(desired).stream()
                .filter(group -> group.ids().contains(volume.getId()))
                .findFirst()
                .orElseThrow(() -> new IOException("The volume is not replicated.")));
    }

    private void send(ReplicationGroup group) throws IOException {
        while (!tryClaim(group)) {
            TaskRunner.pause(POLL_INTERVAL);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("This worker is shutting down.");
            }
        }
        sendClaimed(group);
    }

    private synchronized boolean tryClaim(ReplicationGroup group) {
        return Collections.disjoint(sending, group.ids()) && sending.addAll(group.ids());
    }

    private synchronized void release(ReplicationGroup group) {
        group.ids().forEach(sending::remove);
    }

    private void sendClaimed(ReplicationGroup group) throws IOException {
        Schedule schedule = Schedule.of(group);
        due.put(schedule, clock.nanos() + group.interval().toNanos());
        boolean accepted = false;
        try {
            List<VolumeItem> left = group.volumes();
            while (!left.isEmpty()) {
                // Connecting first spares the guest a snapshot while the other worker is offline.
                try (TransferChannel channel = connector.open(group.target(), request(left))) {
                    accepted = true;
                    // A first copy can take hours, and must not show a connection error meanwhile.
                    failures.computeIfPresent(schedule, (_, last) -> last.accepted() ? last : null);
                    int taken = channel.lastReply().getTakesFurtherVolumes() ? left.size() : 1;
                    sendSnapshot(left.subList(0, taken), channel);
                    left = left.subList(taken, left.size());
                }
            }
            failures.remove(schedule);
        } catch (IOException e) {
            failures.put(schedule, new Failure("Replication failed. " + TaskException.reason(e), accepted));
            due.put(schedule, clock.nanos() + RETRY_INTERVAL.toNanos());
            throw e;
        } finally {
            release(group);
        }
    }

    private TransferRequest.Builder request(List<VolumeItem> volumes) throws IOException {
        return TransferRequest.newBuilder()
                .setPurpose(TransferRequest.Purpose.REPLICA)
                .setSubject(volumes.getFirst().getId())
                .addAllFurtherVolumes(
                        volumes.stream().skip(1).map(VolumeItem::getId).toList())
                .setFirmwareVariables(ByteString.copyFrom(store.firmwareVariables(volumes.getFirst())));
    }

    private void sendSnapshot(List<VolumeItem> volumes, TransferChannel channel) throws IOException {
        try (VolumeStore.TemporarySnapshot snapshot = store.temporarySnapshot(volumes)) {
            channel.readTimeout(STALL_TIMEOUT);
            for (VolumeItem volume : volumes) {
                BlockSync.send(snapshot.path(volume), volume.getSize(), channel, (_, _) -> {});
            }
        }
    }
}
