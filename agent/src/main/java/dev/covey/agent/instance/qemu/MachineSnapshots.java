package dev.covey.agent.instance.qemu;

import dev.covey.agent.host.DescriptorPassing;
import dev.covey.agent.volume.VolumeStore;
import dev.covey.agent.volume.VolumeUser;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Takes snapshots of the disks of running virtual machines. The guest agent freezes the file
 * systems; without one, a snapshot is what a power failure at that moment would have left.
 */
public record MachineSnapshots(QemuEngine engine) implements VolumeUser {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Override
    public boolean hasOpen(VolumeItem volume) throws IOException {
        return engine.userOf(volume).isPresent();
    }

    @Override
    public void snapshot(List<VolumeItem> volumes, String id) throws IOException {
        QemuMachine machine =
                engine.userOf(volumes.getFirst())
                        .orElseThrow(() -> new IOException("The virtual machine has stopped."));
        try (QmpSession monitor = machine.monitor()) {
            requireRunning(machine, monitor);
        }
        machine.agent().freeze();
        try {
            try (QmpSession monitor = machine.monitor()) {
                begin(machine, monitor, volumes, id);
            } finally {
                machine.agent().thaw();
            }
            while (!isComplete(machine)) {
                TaskRunner.pause(POLL_INTERVAL);
            }
        } finally {
            try (QmpSession monitor = machine.monitor()) {
                new BlockJobs(machine, monitor).clear();
            }
        }
    }

    /** A machine that a migration has paused must stay paused. */
    private static void requireRunning(QemuMachine machine, QmpSession monitor) throws IOException {
        if (machine.needsRecovery() || !QemuEngine.status(monitor).equals("running")) {
            throw new IOException(
                    "The virtual machine is starting, stopping or migrating. Try again in a"
                            + " moment.");
        }
    }

    /**
     * Pauses the guest for a moment. In a pool without instant snapshots, QEMU copies afterwards.
     */
    private void begin(QemuMachine machine, QmpSession monitor, List<VolumeItem> volumes, String id)
            throws IOException {
        VolumeStore store = engine.host().volumes();
        requireRunning(machine, monitor);
        monitor.run("stop");
        try {
            for (VolumeItem volume : volumes) {
                VirtualHardware.Disk disk =
                        machine.hardware()
                                .disk(volume.getId())
                                .orElseThrow(
                                        () ->
                                                new IOException(
                                                        "The volume was detached meanwhile."));
                if (store.backend(volume).hasInstantSnapshots()) {
                    store.snapshotQuiet(volume, id);
                } else {
                    String target = BlockJobs.targetOf(disk);
                    machine.addBlockNode(
                            monitor,
                            target,
                            store.emptySnapshot(volume, id),
                            DescriptorPassing.READ_WRITE,
                            false);
                    monitor.run(
                            "blockdev-backup",
                            "job-id",
                            target,
                            "device",
                            disk.id(),
                            "target",
                            target,
                            "sync",
                            "full",
                            "auto-dismiss",
                            false);
                }
            }
        } finally {
            monitor.run("cont");
        }
    }

    private static boolean isComplete(QemuMachine machine) throws IOException {
        try (QmpSession monitor = machine.monitor()) {
            return new BlockJobs(machine, monitor).progress().concluded();
        }
    }
}
