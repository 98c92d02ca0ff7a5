package dev.covey.agent.guests.volumes;

import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.platform.requests.TaskException;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Sends replicas the snapshots that they lack, one at a time, and beside their updates. Thread-safe. */
final class SnapshotReplicator {

    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(5);

    private final VolumeStore store;
    private final VolumeReplicator.Connector connector;
    private final Clock clock;
    private final Executor background;
    private final Semaphore turn = new Semaphore(1);

    /** By the name of the volume's copy. */
    private final Map<String, Failure> failures = new ConcurrentHashMap<>();

    private record Failure(String why, long at) {}

    SnapshotReplicator(VolumeStore store, VolumeReplicator.Connector connector, Clock clock, Executor background) {
        this.store = store;
        this.connector = connector;
        this.clock = clock;
        this.background = background;
    }

    /** Takes the ids of the snapshots that a replica has just asked for. It asks again at each update. */
    void sendSoon(VolumeItem volume, List<String> lacking) {
        List<String> ids =
                lacking.stream().filter(volume.getSnapshotsList()::contains).toList();
        Failure last = failures.get(volume.getCopy());
        if (ids.isEmpty()) {
            failures.remove(volume.getCopy());
        } else if ((last == null || clock.since(last.at()).compareTo(RETRY_INTERVAL) >= 0) && turn.tryAcquire()) {
            background.execute(() -> {
                try {
                    for (String id : ids.reversed()) {
                        send(volume, id);
                    }
                    failures.remove(volume.getCopy());
                } catch (IOException e) {
                    failures.put(
                            volume.getCopy(),
                            new Failure(
                                    "A failover would leave a snapshot behind. " + TaskException.reason(e),
                                    clock.nanos()));
                } finally {
                    turn.release();
                }
            });
        }
    }

    private void send(VolumeItem volume, String id) throws IOException {
        TransferRequest.Builder request = TransferRequest.newBuilder()
                .setPurpose(TransferRequest.Purpose.REPLICA_SNAPSHOT)
                .setSubject(volume.getId())
                .setSnapshot(id);
        try (TransferChannel channel = connector.open(volume.getReplication().getTarget(), request)) {
            // The other worker first copies the replica, which may take long.
            channel.readTimeout(Duration.ofHours(6));
            long _ = BlockSync.send(
                    store.backend(volume).snapshotPath(volume.getCopy(), id), volume.getSize(), channel, (_, _) -> {});
        }
    }

    /** Returns why a volume's replica lacks a snapshot, if sending it has failed. */
    Optional<String> failure(VolumeItem volume) {
        return Optional.ofNullable(failures.get(volume.getCopy())).map(Failure::why);
    }
}
