package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.changes.ChangeTracker;
import dev.covey.agent.guests.volumes.SnapshotMoment;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.guests.volumes.VolumeUser;
import dev.covey.agent.guests.volumes.WritePause;
import dev.covey.agent.guests.watchdog.FreezeGuard;
import dev.covey.agent.platform.host.DescriptorPassing;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.VolumeItem;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes snapshots of the disks of running virtual machines. The guest agent freezes the file systems. Without a guest
 * agent, a snapshot contains what a power failure at that moment would have left.
 *
 * <p>In a pool without instant snapshots, QEMU mirrors the disk into the snapshot's file and stops doing so at the
 * snapshot's moment. Unlike QEMU's backup job, a mirror keeps the file sparse, and a full pool fails the mirror instead
 * of the guest's writes.
 */
public record MachineSnapshots(QemuEngine engine) implements VolumeUser {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    @Override
    public boolean hasOpen(VolumeItem volume) throws IOException {
        return engine.userOf(volume).isPresent();
    }

    @Override
    public void logWrites(VolumeItem volume) throws IOException {
        userOf(volume).bitmaps().log(volume);
    }

    @Override
    public void pauseWrites(List<VolumeItem> volumes, WritePause.Round round) throws IOException {
        QemuMachine machine = userOf(volumes.getFirst());
        alone(machine, () -> {
            WritePause.Round.converge(round);
            whilePaused(machine, round::copy);
        });
    }

    @Override
    public void snapshot(List<VolumeItem> volumes, String id, SnapshotMoment moment) throws IOException {
        QemuMachine machine = userOf(volumes.getFirst());
        alone(machine, () -> moment.around(() -> take(machine, volumes, id)));
    }

    private QemuMachine userOf(VolumeItem volume) throws IOException {
        return engine.userOf(volume).orElseThrow(() -> new IOException("The virtual machine has stopped."));
    }

    /** One at a time, because a snapshot ends all block jobs and thaws the guest. */
    private static void alone(QemuMachine machine, ChangeTracker.DiskWork work) throws IOException {
        machine.snapshotLock().lock();
        try {
            try (QmpSession monitor = machine.monitor()) {
                requireRunning(machine, monitor);
            }
            work.run();
        } finally {
            machine.snapshotLock().unlock();
        }
    }

    private void take(QemuMachine machine, List<VolumeItem> volumes, String id) throws IOException {
        try (Closeable _ = () -> endMirrors(machine)) {
            startMirrors(machine, volumes, id);
            while (!haveCaughtUp(machine)) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("This worker is shutting down.");
                }
                TaskRunner.pause(POLL_INTERVAL);
            }
            whilePaused(machine, () -> complete(machine, volumes, id));
        }
    }

    private static void endMirrors(QemuMachine machine) throws IOException {
        try (QmpSession monitor = machine.monitor()) {
            new BlockJobs(machine, monitor).clear();
        } catch (IOException e) {
            machine.needsRecovery(true); // a job that is left would fail every later snapshot
            throw e;
        }
    }

    private static void whilePaused(QemuMachine machine, ChangeTracker.DiskWork work) throws IOException {
        try (FreezeGuard _ = MachineResumer.guard(machine)) {
            machine.agent().freeze();
            try (QmpSession monitor = machine.monitor()) {
                requireRunning(machine, monitor);
                QemuEngine.pause(monitor);
                try {
                    work.run();
                } finally {
                    QemuEngine.unpause(monitor);
                }
            } finally {
                machine.agent().thaw();
            }
        }
    }

    /** A machine that a migration has paused must stay paused. */
    private static void requireRunning(QemuMachine machine, QmpSession monitor) throws IOException {
        if (machine.needsRecovery() || !QemuEngine.status(monitor).equals("running")) {
            throw new IOException(
                    "The virtual machine is starting, stopping or migrating. Try again in a" + " moment.");
        }
    }

    private void startMirrors(QemuMachine machine, List<VolumeItem> volumes, String id) throws IOException {
        VolumeStore store = engine.host().volumes();
        try (QmpSession monitor = machine.monitor()) {
            for (VolumeItem volume : volumes) {
                if (!store.backend(volume).hasInstantSnapshots()) {
                    VirtualHardware.Disk disk = diskOf(machine, volume);
                    machine.addBlockNode(
                            monitor,
                            BlockJobs.targetOf(disk),
                            store.emptySnapshot(volume, id),
                            DescriptorPassing.READ_WRITE,
                            false);
                    new BlockJobs(machine, monitor).startMirror(disk, 0);
                }
            }
        }
    }

    private static boolean haveCaughtUp(QemuMachine machine) throws IOException {
        try (QmpSession monitor = machine.monitor()) {
            return new BlockJobs(machine, monitor).progress().ready();
        }
    }

    /** Takes the instant snapshots of a paused guest, and completes the mirrors. */
    private void complete(QemuMachine machine, List<VolumeItem> volumes, String id) throws IOException {
        VolumeStore store = engine.host().volumes();
        try (QmpSession monitor = machine.monitor()) {
            List<VirtualHardware.Disk> mirrored = new ArrayList<>();
            for (VolumeItem volume : volumes) {
                if (store.backend(volume).hasInstantSnapshots()) {
                    store.snapshotQuiet(volume, id);
                } else {
                    mirrored.add(diskOf(machine, volume));
                }
            }
            new BlockJobs(machine, monitor).completeMirrors(mirrored);
        }
    }

    private static VirtualHardware.Disk diskOf(QemuMachine machine, VolumeItem volume) throws IOException {
        return machine.hardware()
                .disk(volume.getId())
                .orElseThrow(() -> new IOException("The volume was detached meanwhile."));
    }
}
