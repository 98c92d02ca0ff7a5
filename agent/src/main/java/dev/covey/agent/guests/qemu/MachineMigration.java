package dev.covey.agent.guests.qemu;

import com.google.protobuf.ByteString;
import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.migration.MigrationEngine;
import dev.covey.agent.guests.migration.OutgoingGroup;
import dev.covey.agent.guests.migration.OutgoingMigration;
import dev.covey.agent.guests.transfer.TransferChannel;
import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MigrationOffer;
import dev.covey.wire.v1.MigrationProgress;
import dev.covey.wire.v1.TransferRequest;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Migrates virtual machines: a running one with {@link LiveMigration}, a stopped one by copying its volumes.
 *
 * @param images provides an ISO that the target does not have yet
 */
public record MachineMigration(QemuEngine engine, ImageFetcher images) implements MigrationEngine {

    private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(25);

    /** The target takes these from the assignment, so the running machine must match it. */
    private static final Set<String> MUST_BE_APPLIED =
            Set.of("volumes", "image", "bridges", "interfaces", "uuid", "network");

    @Override
    public MigrationOffer offer(InstanceItem instance) throws IOException {
        QemuMachine machine = engine.existing(instance.getId());
        engine.restoreUefiVariables(machine, instance);
        MigrationOffer.Builder offer = MigrationOffer.newBuilder()
                .setRunning(machine.isRunning())
                .setFirmwareVariables(ByteString.copyFrom(machine.uefiVariables()));
        if (!offer.getRunning()) {
            return offer.build();
        }
        engine.recoverIfNeeded(machine, instance);
        try (QmpSession monitor = machine.monitor()) {
            new MachineDevices(machine, monitor).plug(machine.hardware(), instance); // a guest can eject a NIC
        }
        VirtualHardware hardware = machine.hardware();
        if (!hardware.dimms().isEmpty() && engine.requireInstallation().missesWritesToModules()) {
            throw new IOException("In software emulation, this version of QEMU would lose writes to the memory"
                    + " that was added while the guest ran. Restart it first.");
        }
        boolean resized = instance.getVolumesList().stream()
                .allMatch(volume -> hardware.disk(volume.getId())
                        .filter(disk -> disk.bytes() == volume.getSize())
                        .isPresent());
        if (!resized || hardware.differences(instance).stream().anyMatch(MUST_BE_APPLIED::contains)) {
            throw new IOException("A change to its disks or networks is not in effect yet. Try again in a moment,"
                    + " or restart it first.");
        }
        return offer.setSettings(ByteString.copyFrom(Json.bytes(hardware)))
                .setSeed(ByteString.copyFrom(Files.readAllBytes(machine.seed())))
                .build();
    }

    @Override
    public void send(OutgoingGroup group) throws IOException {
        OutgoingMigration migration = group.members().getFirst(); // a machine shares no volume
        if (!migration.offer().getRunning()) {
            migration.stage(
                    MigrationProgress.Stage.DISKS,
                    "Sent %d MiB, whose checksums match.".formatted(migration.sendVolumes() >> 20));
            return;
        }
        QemuMachine machine = engine.existing(migration.instance().getId());
        machine.needsRecovery(true);
        migration.guardWith(MachineResumer.guard(machine));
        try (QmpSession monitor = machine.monitor()) {
            new LiveMigration(machine, migration, monitor).run();
        }
    }

    @Override
    public Arrival receive(InstanceItem instance, MigrationOffer offer) throws InstanceException, IOException {
        engine.remove(instance.getId());
        QemuMachine machine = engine.machine(instance.getId());
        machine.create();
        if (!offer.getFirmwareVariables().isEmpty()) {
            machine.uefiVariables(offer.getFirmwareVariables().toByteArray());
            QemuEngine.saveUefiVariables(machine, instance);
        }
        if (offer.getRunning()) {
            try {
                awaitState(machine, instance, offer);
            } catch (IOException | ProblemException e) {
                engine.remove(instance.getId());
                throw new InstanceException(e);
            }
        }
        return new IncomingMachine(engine, machine, instance, offer.getRunning());
    }

    /** Starts the same machine as the source has, listening for its disks and its memory. */
    private void awaitState(QemuMachine machine, InstanceItem instance, MigrationOffer offer)
            throws InstanceException, IOException {
        VirtualHardware hardware = Json.read(offer.getSettings().toByteArray(), VirtualHardware.class);
        Optional<String> incompatible = engine.requireInstallation().incompatibility(hardware.boot());
        if (incompatible.isPresent()) {
            throw new IOException(incompatible.get());
        }
        // The source names no file, bridge or address here that the masters have not assigned.
        if (hardware.differences(instance).stream().anyMatch(MUST_BE_APPLIED::contains)
                || !hardware.boot().machineType().matches("pc-i440fx-[0-9]+\\.[0-9]+")) {
            throw new IOException("The source's machine does not match the instance's settings.");
        }
        for (VolumeItem volume : instance.getVolumesList()) {
            hardware = hardware.with(volume, instance);
        }
        downloadIso(instance);
        SecretFile.write(machine.seed(), offer.getSeed().toByteArray());
        engine.assemble(machine, instance, hardware, true);
        try (QmpSession monitor = machine.monitor()) {
            monitor.run("nbd-server-start", "addr", Map.of("type", "unix", "data", Map.of("path", "nbd.sock")));
            for (VolumeItem volume : instance.getVolumesList().stream()
                    .filter(each -> !VolumeStore.isShared(each))
                    .toList()) {
                String node = hardware.disk(volume.getId()).orElseThrow().id();
                monitor.run("block-export-add", "type", "nbd", "id", node, "node-name", node, "writable", true);
            }
            // It takes no lock on a shared disk until it runs, so the source can still continue.
            monitor.run(
                    "migrate-set-capabilities",
                    "capabilities",
                    List.of(Map.of("capability", "late-block-activate", "state", true)));
            monitor.run("migrate-incoming", "uri", "unix:memory.sock");
        }
    }

    private void downloadIso(InstanceItem instance) throws InstanceException {
        long start = engine.host().clock().nanos();
        while (engine.needsImage(instance)) {
            Optional<Path> content = images.get(instance.getImage(), instance.getImageLength());
            if (content.isPresent()) {
                engine.load(instance.getImage(), instance.getLayout(), content.get());
            } else if (engine.host().clock().since(start).compareTo(DOWNLOAD_TIMEOUT) > 0
                    || Thread.currentThread().isInterrupted()) {
                throw new InstanceException("The target is still downloading the instance's ISO.");
            }
            TaskRunner.pause(Duration.ofMillis(100));
        }
    }

    private record IncomingMachine(QemuEngine engine, QemuMachine machine, InstanceItem instance, boolean live)
            implements Arrival {

        @Override
        public void serve(TransferRequest.Purpose purpose, TransferChannel channel) throws IOException {
            SocketChannel qemu = machine.connect(purpose == TransferRequest.Purpose.MIGRATION_NBD ? "nbd" : "memory");
            channel.reply("");
            channel.relay(qemu, engine.host().tasks());
        }

        @Override
        public void finish() throws IOException {
            if (!live) {
                return;
            }
            Clock clock = engine.host().clock();
            long start = clock.nanos();
            try (QmpSession monitor = machine.monitor()) {
                while (!QemuEngine.status(monitor).equals("paused")) {
                    if (clock.since(start).compareTo(LOAD_TIMEOUT) > 0) {
                        throw new IOException("It is still waiting.");
                    }
                    TaskRunner.pause(Duration.ofMillis(1));
                }
                monitor.run("nbd-server-stop"); // an open export would fail the next migration
                for (VolumeItem volume : instance.getVolumesList()) {
                    machine.bitmaps().beforeWrites(volume);
                }
            } catch (IOException e) {
                throw new IOException(
                        "The target cannot load the guest's memory. %s %s"
                                .formatted(e.getMessage(), machine.lastOutput()),
                        e);
            }
        }

        @Override
        public void abort() throws InstanceException {
            engine.remove(machine.id());
        }
    }
}
