package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.DescriptorPassing;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds devices to a QEMU process and removes them. The same code equips a machine that has not booted yet, one that
 * runs, and the target of a migration.
 */
record MachineDevices(QemuMachine machine, QmpSession monitor) {

    private static final Logger LOG = LoggerFactory.getLogger(MachineDevices.class);
    private static final String ISO = "iso";
    private static final String SEED = "seed";

    /** Adds every device that the process does not have yet. Can be repeated after a crash. */
    void plug(VirtualHardware hardware, InstanceItem instance) throws IOException {
        Set<String> present = present();
        for (int socket = hardware.boot().cpus(); socket < hardware.cpus(); socket++) {
            if (!present.contains("cpu" + socket)) {
                String type = monitor.run("query-hotpluggable-cpus")
                        .path(0)
                        .path("type")
                        .asString("");
                monitor.run(
                        "device_add",
                        "id",
                        "cpu" + socket,
                        "driver",
                        type,
                        "socket-id",
                        socket,
                        "core-id",
                        0,
                        "thread-id",
                        0);
            }
        }
        for (int slot = 0; slot < hardware.dimms().size(); slot++) {
            if (!present.contains("dimm" + slot)) {
                monitor.tryRun("object-del", "id", "memory" + slot);
                monitor.run(
                        "object-add",
                        "qom-type",
                        "memory-backend-ram",
                        "id",
                        "memory" + slot,
                        "size",
                        hardware.dimms().get(slot));
                monitor.run(
                        "device_add",
                        "id",
                        "dimm" + slot,
                        "driver",
                        "pc-dimm",
                        "memdev",
                        "memory" + slot,
                        "slot",
                        slot);
            }
        }
        for (VolumeItem volume : instance.getVolumesList()) {
            Optional<VirtualHardware.Disk> disk =
                    hardware.disk(volume.getId()).filter(each -> !present.contains(each.device()));
            if (disk.isPresent()) {
                plug(disk.get(), volume, instance.getSingleton());
            }
        }
        for (VirtualHardware.NetworkCard card : hardware.cards()) {
            if (!present.contains(card.id())) {
                plug(card, hardware.boot().address());
            }
        }
        if (!present.contains(SEED)) {
            plugDrive(SEED, machine.seed(), 1, -1);
        }
        if (!hardware.iso().isEmpty() && !present.contains(ISO)) {
            // After the root disk, so that a finished installation boots from there.
            plugDrive(ISO, machine.host().isos().resolve(hardware.iso()), 2, 2);
        }
    }

    private Set<String> present() throws IOException {
        return monitor.run("qom-list", "path", "/machine/peripheral")
                .valueStream()
                .map(device -> device.path("name").asString(""))
                .collect(Collectors.toSet());
    }

    /** A singleton is fenced instead of locked: its lost worker's lock would delay the failover. */
    private void plug(VirtualHardware.Disk disk, VolumeItem volume, boolean singleton) throws IOException {
        monitor.tryRun("blockdev-del", "node-name", disk.id());
        machine.addBlockNode(
                monitor,
                disk.id(),
                machine.host().volumes().path(volume),
                DescriptorPassing.READ_WRITE | (VolumeStore.isShared(volume) ? DescriptorPassing.DIRECT : 0),
                VolumeStore.isShared(volume) && !singleton);
        if (!QemuEngine.status(monitor).equals("inmigrate")) {
            machine.bitmaps().beforeWrites(volume); // a migration does that once the data has arrived
        }
        // The guest finds the disk as /dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_SERIAL.
        monitor.run(
                "device_add",
                "id",
                disk.device(),
                "driver",
                "scsi-hd",
                "bus",
                "scsi.0",
                "scsi-id",
                0,
                "lun",
                disk.lun(),
                "drive",
                disk.id(),
                "device_id",
                disk.serial().replaceAll("[^A-Za-z0-9_.-]", "_"),
                "bootindex",
                disk.lun() == 0 ? 1 : -1);
    }

    private void plugDrive(String id, Path medium, int target, int bootIndex) throws IOException {
        monitor.tryRun("blockdev-del", "node-name", id + "-data");
        machine.addBlockNode(monitor, id + "-data", medium, DescriptorPassing.READ_ONLY, false);
        monitor.run(
                "device_add",
                "id",
                id,
                "driver",
                "scsi-cd",
                "bus",
                "scsi.0",
                "scsi-id",
                target,
                "drive",
                id + "-data",
                "bootindex",
                bootIndex);
    }

    private void plug(VirtualHardware.NetworkCard card, GuestAddress address) throws IOException {
        GuestNetwork network = machine.network();
        monitor.tryRun("netdev_del", "id", card.id());
        network.connect(card, address, machine.user());
        monitor.run(
                "netdev_add",
                "type",
                "tap",
                "id",
                card.id(),
                "ifname",
                network.tap(card.bridge()),
                "script",
                "no",
                "downscript",
                "no");
        monitor.run(
                "device_add",
                "id",
                card.id(),
                "driver",
                "virtio-net-pci",
                "netdev",
                card.id(),
                "mac",
                network.mac(card.bridge()),
                "addr",
                Integer.toHexString(card.slot()),
                "romfile",
                "");
    }

    /** Changes a running machine as far as it can be changed, and returns its hardware afterwards. */
    VirtualHardware update(InstanceItem instance) throws IOException {
        VirtualHardware hardware = unplug(machine.hardware(), instance);
        hardware = add(hardware, hardware.grownTo(instance), instance);
        for (String bridge : instance.getMachine().getBridgesList()) {
            hardware = add(hardware, hardware.withCard(bridge), instance);
        }
        for (VolumeItem volume : instance.getVolumesList()) {
            hardware = update(hardware, volume, instance);
        }
        String iso = VirtualHardware.isoOf(instance);
        return hardware.iso().isEmpty()
                        && !iso.isEmpty()
                        && Files.exists(machine.host().isos().resolve(iso))
                ? add(hardware, hardware.withIso(iso), instance)
                : hardware;
    }

    private VirtualHardware update(VirtualHardware hardware, VolumeItem volume, InstanceItem instance)
            throws IOException {
        VolumeStore volumes = machine.host().volumes();
        Optional<VirtualHardware.Disk> disk = hardware.disk(volume.getId());
        if (!volumes.isReady(volume) || volumes.isBusy(volume)) {
            return hardware;
        }
        if (disk.isEmpty()) {
            return volume.getCreate() || volumes.isOpen(volume)
                    ? hardware
                    : add(hardware, hardware.with(volume), instance);
        }
        if (disk.get().bytes() >= volume.getSize()) {
            return hardware;
        }
        monitor.run("block_resize", "node-name", disk.get().id(), "size", volume.getSize());
        machine.save(hardware.with(volume));
        return hardware.with(volume);
    }

    /** The record is written first, so that the next agent completes what this one began. */
    private VirtualHardware add(VirtualHardware before, VirtualHardware after, InstanceItem instance)
            throws IOException {
        if (after.equals(before)) {
            return before;
        }
        machine.save(after);
        try {
            plug(after, instance);
            return after;
        } catch (IOException e) {
            LOG.warn("cannot change instance {} while it runs: {}", instance.getName(), e.getMessage());
            machine.save(before);
            return before;
        }
    }

    private VirtualHardware unplug(VirtualHardware before, InstanceItem instance) throws IOException {
        List<VirtualHardware.Disk> disks = new ArrayList<>();
        for (VirtualHardware.Disk disk : before.disks()) {
            if (instance.getVolumesList().stream()
                            .anyMatch(volume -> volume.getId().equals(disk.volume()))
                    || !unplug(disk.device(), "blockdev-del", "node-name", disk.id())) {
                disks.add(disk);
            }
        }
        List<VirtualHardware.NetworkCard> cards = new ArrayList<>();
        for (VirtualHardware.NetworkCard card : before.cards()) {
            if (card.bridge().isEmpty()
                    || instance.getMachine().getBridgesList().contains(card.bridge())
                    || !unplug(card.id(), "netdev_del", "id", card.id())) {
                cards.add(card);
            } else {
                machine.network().delete(machine.network().tap(card.bridge()));
            }
        }
        boolean keepsIso = before.iso().isEmpty()
                || before.iso().equals(VirtualHardware.isoOf(instance))
                || !unplug(ISO, "blockdev-del", "node-name", ISO + "-data");
        VirtualHardware after = before.withDisks(disks).withCards(cards).withIso(keepsIso ? before.iso() : "");
        if (!after.equals(before)) {
            machine.save(after);
        }
        return after;
    }

    /** Returns whether the device and its back end are gone. The guest must release a PCI device. */
    private boolean unplug(String device, String deleteBackEnd, String idField, String backEnd) throws IOException {
        monitor.tryRun("device_del", "id", device);
        if (present().contains(device)) {
            return false;
        }
        return monitor.tryRun(deleteBackEnd, idField, backEnd)
                || new BlockJobs(machine, monitor).nodes().stream().noneMatch(backEnd::equals);
    }
}
