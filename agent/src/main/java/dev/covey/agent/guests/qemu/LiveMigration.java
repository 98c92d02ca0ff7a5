package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.migration.OutgoingMigration;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.volumes.MirrorCheck;
import dev.covey.agent.guests.volumes.WritePause;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The source's side of moving a running virtual machine. QEMU mirrors the disks over NBD and then sends the memory; the
 * agent relays both through its own encrypted connections. If the target has the replicas of the disks, replications
 * take the place of the mirror.
 */
final class LiveMigration {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration DISK_POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(30);
    private static final long UNLIMITED_BYTES_PER_SECOND = 1L << 40;
    private static final long IDLE_BYTES_PER_SECOND = 16 << 10;

    /** The pause that QEMU aims at first. It doubles while memory changes faster than it is sent. */
    private static final long FIRST_DOWNTIME_MILLIS = 50;

    private static final long MAX_DOWNTIME_MILLIS = 3_200;
    private static final int ROUNDS_PER_DOUBLING = 3;
    private static final int MAX_ROUNDS = 100;

    /** The last replication is in the pause, and carries the writes of this time. */
    private static final Duration REPLICATION_INTERVAL = Duration.ofSeconds(2);

    private final QemuMachine machine;
    private final OutgoingMigration migration;
    private final QmpSession monitor;
    private final BlockJobs jobs;
    private long replicatedAt;

    LiveMigration(QemuMachine machine, OutgoingMigration migration, QmpSession monitor) {
        this.machine = machine;
        this.migration = migration;
        this.monitor = monitor;
        this.jobs = new BlockJobs(machine, monitor);
    }

    /** Returns once the target has everything, and leaves the machine paused here. */
    void run() throws IOException {
        List<VolumeItem> mirrored = migration.isOntoReplicas() ? List.of() : migration.localVolumes();
        WritePause.Round.converge(() -> updateReplicas(this::pauseWrites));
        List<VirtualHardware.Disk> disks = new ArrayList<>();
        for (VolumeItem volume : mirrored) {
            disks.add(machine.hardware().disk(volume.getId()).orElseThrow());
            mirror(disks.getLast());
        }
        for (BlockJobs.JobProgress done = jobs.progress(); !done.ready(); done = jobs.progress()) {
            migration.progress("Disks", done.doneBytes(), done.totalBytes());
            TaskRunner.pause(DISK_POLL_INTERVAL);
        }
        Map<String, MirrorCheck> checks = new TreeMap<>();
        for (VolumeItem volume : mirrored) {
            checks.put(volume.getName(), migration.beginCheck(volume));
        }
        migration.awaitMaster();
        migration.stage(MigrationProgress.Stage.MEMORY, "");
        sendMemory();
        migration.paused();
        updateReplicas(WritePause.NONE);
        jobs.completeMirrors(disks);
        for (Map.Entry<String, MirrorCheck> check : checks.entrySet()) {
            if (!check.getValue().finish()) {
                throw new IOException("The checksum of the copy of volume '%s' differs. Check the target's disk."
                        .formatted(check.getKey()));
            }
        }
        sendLastPages();
        jobs.clear();
    }

    private void sendLastPages() throws IOException {
        Clock clock = machine.host().clock();
        long start = clock.nanos();
        monitor.run("migrate-continue", "state", "pre-switchover");
        for (String status = statusOf(poll()); !status.equals("completed"); status = statusOf(poll())) {
            if (status.equals("pre-switchover") && clock.since(start).compareTo(monitor.timeout()) > 0) {
                throw new IOException("QEMU does not send the last pages of the memory.");
            }
            TaskRunner.pause(Duration.ofMillis(1));
        }
    }

    private static String statusOf(JsonNode migration) {
        return migration.path("status").asString("none");
    }

    private long updateReplicas(WritePause pause) throws IOException {
        long sent = migration.isOntoReplicas() ? migration.updateReplicas(pause) : 0;
        replicatedAt = machine.host().clock().nanos();
        return sent;
    }

    private void pauseWrites(WritePause.Round round) throws IOException {
        WritePause.Round.converge(round);
        QemuEngine.pause(monitor);
        try {
            round.copy();
        } finally {
            monitor.tryRun("cont"); // QEMU refuses once it has paused the guest for the switch
        }
    }

    private void mirror(VirtualHardware.Disk disk) throws IOException {
        String target = BlockJobs.targetOf(disk);
        try (ServerSocketChannel _ = relay("nbd-out", TransferRequest.Purpose.MIGRATION_NBD)) {
            monitor.run(
                    "blockdev-add",
                    "node-name",
                    target,
                    "driver",
                    "nbd",
                    "export",
                    disk.id(),
                    "discard",
                    "unmap",
                    "server",
                    Map.of("type", "unix", "path", "nbd-out.sock"));
        }
        jobs.startMirror(disk, migration.limits().getMaxBytesPerSecond());
    }

    /** Returns when QEMU has paused the guest for the last pages. */
    private void sendMemory() throws IOException {

        long downtime = FIRST_DOWNTIME_MILLIS;
        long bandwidth = bandwidth();
        monitor.run(
                "migrate-set-capabilities",
                "capabilities",
                Stream.of("pause-before-switchover", "auto-converge")
                        .map(name -> Map.of("capability", name, "state", true))
                        .toList());
        monitor.run("migrate-set-parameters", "max-bandwidth", bandwidth, "downtime-limit", downtime);
        try (ServerSocketChannel _ = relay("memory-out", TransferRequest.Purpose.MIGRATION_MEMORY)) {
            monitor.run("migrate", "uri", "unix:memory-out.sock");
            for (JsonNode state = poll(); !statusOf(state).equals("pre-switchover"); state = poll()) {
                if (List.of("none", "completed").contains(statusOf(state))) {
                    throw new IOException("QEMU is not sending the memory. Its migration is in the state '%s'."
                            .formatted(statusOf(state)));
                }
                long rounds = state.at("/ram/dirty-sync-count").asLong(0);
                if (rounds > MAX_ROUNDS) {
                    throw new IOException(
                            "The guest changes its memory faster than it can be sent, even when" + " slowed down.");
                }
                if (downtime < MAX_DOWNTIME_MILLIS
                        && downtime < FIRST_DOWNTIME_MILLIS << (rounds / ROUNDS_PER_DOUBLING)) {
                    downtime *= 2;
                    monitor.run("migrate-set-parameters", "downtime-limit", downtime);
                }
                if (bandwidth != bandwidth()) {
                    bandwidth = bandwidth();
                    monitor.run("migrate-set-parameters", "max-bandwidth", bandwidth);
                }
                if (machine.host().clock().since(replicatedAt).compareTo(REPLICATION_INTERVAL) > 0) {
                    updateReplicas(this::pauseWrites);
                }
                var _ = jobs.progress(); // throws if a mirror has failed
                long total = state.at("/ram/total").asLong(0);
                migration.progress(
                        "Memory, round " + rounds,
                        total - state.at("/ram/remaining").asLong(0),
                        total);
                TaskRunner.pause(POLL_INTERVAL);
            }
        }
    }

    /** QEMU pauses the guest when little is left, so it only idles while no master can switch. */
    private long bandwidth() {
        long rate = migration.limits().getMaxBytesPerSecond();
        if (!migration.hasMaster()) {
            return IDLE_BYTES_PER_SECOND;
        }
        return rate > 0 ? rate : UNLIMITED_BYTES_PER_SECOND;
    }

    private JsonNode poll() throws IOException {
        migration.check();
        JsonNode state = monitor.run("query-migrate");
        if (List.of("failed", "cancelled").contains(statusOf(state))) {
            throw new IOException("QEMU failed to send the memory: "
                    + state.path("error-desc").asString("the target closed the connection"));
        }
        return state;
    }

    /** Connects to the target, and relays QEMU's next connection to the returned socket there. */
    private ServerSocketChannel relay(String socket, TransferRequest.Purpose purpose) throws IOException {
        TransferChannel channel = migration.open(TransferRequest.newBuilder().setPurpose(purpose));
        ServerSocketChannel server = machine.listen(socket);
        TaskRunner tasks = machine.host().tasks();
        tasks.executeHeavy(() -> {
            try {
                channel.relay(server.accept(), tasks);
            } catch (IOException e) {
                channel.close();
            }
        });
        return server;
    }

    /** Ends an outgoing migration, if one is in progress. QEMU then resumes the guest by itself. */
    static void cancel(QmpSession monitor, Clock clock) throws IOException {
        long start = clock.nanos();
        while (!List.of("none", "completed", "failed", "cancelled").contains(statusOf(monitor.run("query-migrate")))
                || QemuEngine.status(monitor).equals("finish-migrate")) {
            if (QemuEngine.status(monitor).equals("inmigrate")) {
                return;
            }
            if (clock.since(start).compareTo(CANCEL_TIMEOUT) > 0) {
                throw new IOException("QEMU does not end its migration.");
            }
            monitor.run("migrate_cancel");
            TaskRunner.pause(POLL_INTERVAL);
        }
    }
}
