package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.volumes.VolumeStore;
import dev.covey.agent.platform.host.DescriptorPassing;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
        List<String> nodes = new BlockJobs(machine, monitor).nodes();
        for (int cpu = hardware.boot().cpus(); cpu < hardware.cpus(); cpu++) {
            if (!present.contains("cpu" + cpu)) {
                String type = monitor.run("query-hotpluggable-cpus")
                        .path(0)
                        .path("type")
                        .asString("");
                monitor.run(
                        "device_add",
                        "id",
                        "cpu" + cpu,
                        "driver",
                        type,
                        "socket-id",
                        hardware.boot().oneSocket() ? 0 : cpu,
                        "core-id",
                        hardware.boot().oneSocket() ? cpu : 0,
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
            // A SATA disk is there from the start, and has its data once its placeholder is gone.
            Optional<VirtualHardware.Disk> disk = hardware.disk(volume.getId())
                    .filter(each -> !present.contains(each.device()) || nodes.contains(placeholder(each)));
            if (disk.isPresent()) {
                plug(disk.get(), volume, instance.getSingleton());
            }
        }
        for (VirtualHardware.NetworkCard card : hardware.cards()) {
            if (!present.contains(card.id())) {
                plug(card, hardware.boot().address());
            }
        }
        if (!present.contains(SEED) && !hardware.boot().cloudInit().isEmpty()) {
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
        String node = disk.bus() == DiskBus.SATA ? disk.id() + "-file" : disk.id();
        // If that fails, the disk uses the node already.
        if (!new BlockJobs(machine, monitor).nodes().contains(node)
                || monitor.tryRun("blockdev-del", "node-name", node)) {
            machine.addBlockNode(
                    monitor,
                    node,
                    machine.host().volumes().path(volume),
                    DescriptorPassing.READ_WRITE | (VolumeStore.isShared(volume) ? DescriptorPassing.DIRECT : 0),
                    VolumeStore.isShared(volume) && !singleton);
        }
        if (disk.bus() == DiskBus.SATA) {
            monitor.run(
                    "blockdev-reopen",
                    "options",
                    List.of(Map.of("driver", "raw", "node-name", disk.id(), "file", node, "discard", "unmap")));
        }
        if (!QemuEngine.status(monitor).equals("inmigrate")) {
            machine.bitmaps().beforeWrites(volume); // a migration does that once the data has arrived
        }
        switch (disk.bus()) {
            // The guest finds the disk as /dev/disk/by-id/scsi-0QEMU_QEMU_HARDDISK_SERIAL.
            case SCSI ->
                addDisk(
                        disk,
                        "driver",
                        "scsi-hd",
                        "bus",
                        "scsi.0",
                        "scsi-id",
                        0,
                        "lun",
                        disk.lun(),
                        "device_id",
                        disk.plainSerial());
            case VIRTIO ->
                addDisk(
                        disk,
                        "driver",
                        "virtio-blk-pci",
                        "addr",
                        Integer.toHexString(disk.port()),
                        "serial",
                        disk.plainSerial());
            case SATA -> monitor.run("blockdev-del", "node-name", placeholder(disk));
        }
    }

    private void addDisk(VirtualHardware.Disk disk, Object... properties) throws IOException {
        monitor.run(
                "device_add",
                Stream.concat(
                                Stream.of("id", disk.device(), "drive", disk.id(), "bootindex", disk.bootIndex()),
                                Stream.of(properties))
                        .toArray());
    }

    /**
     * Returns QEMU's options for the SATA disks. It cannot add those later, and it cannot open their files itself. So
     * each starts on an empty node of its size, which {@link #plug} replaces before the guest runs.
     */
    static List<String> sataOptions(VirtualHardware hardware) {
        List<String> options = new ArrayList<>();
        for (VirtualHardware.Disk disk : hardware.disksOn(DiskBus.SATA)) {
            if (options.isEmpty()) {
                options.add("-device ahci,id=sata,addr=7");
            }
            options.add(
                    "-blockdev null-co,node-name=%s,size=%d,read-zeroes=on".formatted(placeholder(disk), disk.bytes()));
            options.add("-blockdev raw,node-name=%s,file=%s,discard=unmap".formatted(disk.id(), placeholder(disk)));
            options.add("-device ide-hd,id=%s,bus=sata.%d,drive=%s,serial=%s,bootindex=%d"
                    .formatted(disk.device(), disk.port(), disk.id(), disk.plainSerial(), disk.bootIndex()));
        }
        return options;
    }

    private static String placeholder(VirtualHardware.Disk disk) {
        return disk.id() + "-empty";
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
        GuestInterface.CardModel model = card.wanted().model();
        monitor.tryRun("netdev_del", "id", card.id());
        network.connect(card, address, machine.user());
        monitor.run(
                "netdev_add",
                "type",
                "tap",
                "id",
                card.id(),
                "ifname",
                network.tap(card),
                "script",
                "no",
                "downscript",
                "no");
        monitor.run(
                "device_add",
                "id",
                card.id(),
                "driver",
                model == GuestInterface.CardModel.VIRTIO
                        ? "virtio-net-pci"
                        : model.name().toLowerCase(Locale.ROOT),
                "netdev",
                card.id(),
                "mac",
                card.mac(machine.id()),
                "addr",
                Integer.toHexString(card.slot()),
                "romfile",
                "");
    }

    /** Changes a running machine as far as it can be changed, and returns its hardware afterwards. */
    VirtualHardware update(InstanceItem instance) throws IOException {
        VirtualHardware hardware = unplug(machine.hardware(), instance);
        hardware = add(hardware, hardware.grownTo(instance), instance);
        for (GuestInterface card : VirtualHardware.cardsOf(instance)) {
            // The routed interface comes and goes only at a restart, with its DHCP server.
            if (!card.bridge().isEmpty()) {
                hardware = add(hardware, hardware.withCard(card, instance), instance);
            }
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
            return volume.getCreate()
                            || volumes.isOpen(volume)
                            || VirtualHardware.busOf(volume, instance) == DiskBus.SATA
                    ? hardware
                    : add(hardware, hardware.with(volume, instance), instance);
        }
        if (disk.get().bytes() >= volume.getSize()) {
            return hardware;
        }
        monitor.run("block_resize", "node-name", disk.get().id(), "size", volume.getSize());
        machine.save(hardware.with(volume, instance));
        return hardware.with(volume, instance);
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
            if (card.isRouted()
                    || VirtualHardware.cardsOf(instance).contains(card.wanted())
                    || !unplug(card.id(), "netdev_del", "id", card.id())) {
                cards.add(card);
            } else {
                machine.network().delete(machine.network().tap(card));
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
