package dev.covey.agent.guests.qemu;

import dev.covey.model.DisplayNames;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Setting;
import dev.covey.model.StoredAt;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MachineItem;
import dev.covey.wire.v1.VolumeItem;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The devices that a running virtual machine has, with their addresses. It is stored beside the process, and a
 * migration's target builds the same machine from it.
 *
 * @param cpus the number of processors, including those that were added after the boot
 * @param dimms the sizes of the memory modules that were added after the boot, in bytes
 * @param iso SHA-256 of the ISO in its drive; empty for none
 */
@StoredAt("file/hardware")
record VirtualHardware(
        BootSettings boot, int cpus, List<Long> dimms, List<Disk> disks, List<NetworkCard> cards, String iso) {

    static final int MEMORY_SLOTS = 8;

    /** Of ATA and virtio-blk. */
    private static final int MAX_SERIAL_LENGTH = 20;

    private static final long MEBIBYTE = 1L << 20;

    /** Linux brings memory online in blocks of this size. */
    private static final long MEMORY_BLOCK = 128 * MEBIBYTE;

    private static final int MIN_CPU_SLOTS = 16;
    private static final int FIRST_DISK_SLOT = 8;

    /**
     * What cannot change until the next start.
     *
     * @param machineType QEMU's versioned name, which later versions keep compatible
     * @param hostCpu what it has of the worker's processor: a digest if the model passes that through, and otherwise
     *     the names of its protections. A target of any version refuses a value that it does not offer
     * @param cloudInit a digest of what the guest was told through cloud-init; empty if it has no such drive
     * @param uuid absent if it is derived from the instance's id
     * @param oneSocket whether its processors are the cores of one socket. Windows uses at most two sockets
     */
    @OmitsAbsentFields
    record BootSettings(
            String machineType,
            String accelerator,
            String cpuModel,
            String hostCpu,
            boolean uefi,
            int cpus,
            long memoryBytes,
            GuestAddress address,
            String cloudInit,
            Optional<String> uuid,
            @Setting(byDefault = "false") boolean oneSocket) {

        boolean hasHostModel() {
            return cpuModel.equals(MachineSettings.HOST_CPU);
        }

        List<String> protections() {
            return hasHostModel() || hostCpu.isEmpty() ? List.of() : List.of(hostCpu.split(" "));
        }

        int maxCpus() {
            return Math.max(cpus, MIN_CPU_SLOTS);
        }

        /** The guest reserves address space for all that may be added, so this is not much more. */
        long maxMemoryBytes() {
            return Math.max(4 * memoryBytes, memoryBytes + 2048 * MEBIBYTE);
        }
    }

    /**
     * An attached volume.
     *
     * @param volume its id
     * @param serial by which the guest knows it
     * @param copy the name of its data on this worker
     * @param lun its number among all disks, and on the SCSI bus
     * @param port its PCI slot, or its port of the SATA controller
     */
    record Disk(
            String volume,
            String serial,
            String copy,
            int lun,
            long bytes,
            @Setting(byDefault = "\"scsi\"") DiskBus bus,
            @Setting(byDefault = "0") int port) {

        /** Returns the name of its block node. */
        String id() {
            return "disk" + lun;
        }

        String device() {
            return bus.name().toLowerCase(Locale.ROOT) + "-" + id();
        }

        /** Returns its serial number in the characters that QEMU and udev leave alone. */
        String plainSerial() {
            String plain = serial.replaceAll("[^A-Za-z0-9_.-]", "_");
            return bus == DiskBus.SCSI ? plain : DisplayNames.prefix(plain, MAX_SERIAL_LENGTH);
        }

        int bootIndex() {
            return lun == 0 ? 1 : -1;
        }
    }

    /**
     * A network interface.
     *
     * @param bridge the worker's bridge that it is in; empty for the routed interface
     * @param settings absent if it has none but its bridge
     * @param identity the id from which its MAC address derives; absent for the instance's own
     */
    @OmitsAbsentFields
    record NetworkCard(String bridge, int slot, Optional<GuestInterface> settings, Optional<String> identity) {

        NetworkCard {
            // A migration's source could otherwise name a bridge that is not compared with the assignment.
            bridge = settings.map(GuestInterface::bridge).orElse(bridge);
        }

        GuestInterface wanted() {
            return settings.orElse(GuestInterface.in(bridge));
        }

        boolean isRouted() {
            return bridge.isEmpty();
        }

        String mac(String instance) {
            return wanted().macFor(identity.orElse(instance));
        }

        /** Returns the id of both its device and its back end. */
        String id() {
            return "net" + slot;
        }
    }

    VirtualHardware {
        dimms = List.copyOf(dimms);
        disks = List.copyOf(disks);
        cards = List.copyOf(cards);
    }

    /** Returns the hardware that an instance boots with on this worker. */
    static VirtualHardware atBoot(InstanceItem instance, QemuInstallation qemu) {
        String model = instance.getMachine().getCpuModel().isEmpty()
                ? qemu.cpuModel()
                : instance.getMachine().getCpuModel();
        var boot = new BootSettings(
                qemu.machineType(),
                qemu.accelerator(),
                model,
                model.equals(MachineSettings.HOST_CPU) ? qemu.hostCpu() : String.join(" ", qemu.protections()),
                instance.getMachine().getUefi(),
                cpusOf(instance),
                memoryOf(instance),
                GuestAddress.of(instance),
                CloudInitSeed.digest(instance),
                uuidOf(instance),
                true);
        VirtualHardware hardware =
                new VirtualHardware(boot, boot.cpus(), List.of(), List.of(), List.of(), isoOf(instance));
        for (VolumeItem volume : instance.getVolumesList()) {
            hardware = hardware.with(volume, instance);
        }
        for (GuestInterface card : cardsOf(instance)) {
            hardware = hardware.withCard(card, instance);
        }
        return hardware;
    }

    static List<GuestInterface> cardsOf(InstanceItem instance) {
        List<GuestInterface> interfaces = instance.getMachine().getInterfacesList().stream()
                .map(item -> new GuestInterface(
                        item.getBridge(),
                        item.getMac(),
                        item.getVlan(),
                        GuestInterface.CardModel.valueOf(item.getModel()),
                        item.getSlot()))
                .toList();
        return MachineSettings.cards(interfaces, instance.getMachine().getBridgesList());
    }

    static DiskBus busOf(VolumeItem volume, InstanceItem instance) {
        String bus = volume.getBus().isEmpty() ? instance.getMachine().getDiskBus() : volume.getBus();
        return bus.isEmpty() ? DiskBus.SCSI : DiskBus.valueOf(bus);
    }

    private static Optional<String> uuidOf(InstanceItem instance) {
        return nonEmpty(instance.getMachine().getUuid())
                .or(() -> nonEmpty(instance.getMachine().getRestoredFrom()).map(MachineSettings::derivedUuid));
    }

    private static Optional<String> nonEmpty(String text) {
        return Optional.of(text).filter(_ -> !text.isEmpty());
    }

    static int cpusOf(InstanceItem instance) {
        return Math.ceilDiv(instance.getCpuMillis(), 1000);
    }

    static long memoryOf(InstanceItem instance) {
        return instance.getMemoryBytes() / MEBIBYTE * MEBIBYTE;
    }

    static String isoOf(InstanceItem instance) {
        return instance.getLayout().equals("iso") ? instance.getImage() : "";
    }

    long memoryBytes() {
        return boot.memoryBytes() + dimms.stream().mapToLong(Long::longValue).sum();
    }

    Optional<Disk> disk(String volume) {
        return disks.stream().filter(disk -> disk.volume().equals(volume)).findFirst();
    }

    /** Returns a copy with as many processors and as much memory as can be added while it runs. */
    VirtualHardware grownTo(InstanceItem instance) {
        int wantedCpus = cpusOf(instance);
        long more = memoryOf(instance) - memoryBytes();
        boolean pluggable = more > 0
                && more % MEMORY_BLOCK == 0
                && dimms.size() < MEMORY_SLOTS
                && memoryOf(instance) <= boot.maxMemoryBytes();
        return new VirtualHardware(
                boot,
                wantedCpus > cpus && wantedCpus <= boot.maxCpus() ? wantedCpus : cpus,
                pluggable ? Stream.concat(dimms.stream(), Stream.of(more)).toList() : dimms,
                disks,
                cards,
                iso);
    }

    /** Returns a copy in which a volume is attached, with its current copy and size. */
    VirtualHardware with(VolumeItem volume, InstanceItem instance) {
        Optional<Disk> present = disk(volume.getId());
        int lun = present.map(Disk::lun)
                .orElseGet(() -> firstFree(0, disks.stream().map(Disk::lun).toList()));
        DiskBus bus = present.map(Disk::bus).orElse(busOf(volume, instance));
        int port = present.map(Disk::port)
                .orElseGet(() -> bus == DiskBus.SCSI
                        ? 0
                        : firstFree(
                                bus == DiskBus.VIRTIO ? FIRST_DISK_SLOT : 0,
                                disksOn(bus).stream().map(Disk::port).toList()));
        var disk = new Disk(volume.getId(), volume.getSerial(), volume.getCopy(), lun, volume.getSize(), bus, port);
        return withDisks(Stream.concat(disks.stream().filter(other -> other.lun() != lun), Stream.of(disk))
                .sorted(Comparator.comparingInt(Disk::lun))
                .toList());
    }

    List<Disk> disksOn(DiskBus bus) {
        return disks.stream().filter(disk -> disk.bus() == bus).toList();
    }

    Optional<NetworkCard> routedCard() {
        return cards.stream().filter(NetworkCard::isRouted).findFirst();
    }

    VirtualHardware withDisks(List<Disk> others) {
        return new VirtualHardware(boot, cpus, dimms, others, cards, iso);
    }

    /** Returns a copy that has a network interface, unless another one still has its place or its MAC address. */
    VirtualHardware withCard(GuestInterface wanted, InstanceItem instance) {
        List<Integer> taken = Stream.concat(
                        cards.stream().map(NetworkCard::slot),
                        cardsOf(instance).stream().map(GuestInterface::slot))
                .toList();
        var card = new NetworkCard(
                wanted.bridge(),
                wanted.slot() == 0 ? firstFree(GuestInterface.FIRST_SLOT, taken) : wanted.slot(),
                Optional.of(wanted).filter(_ -> !wanted.equals(GuestInterface.in(wanted.bridge()))),
                nonEmpty(instance.getMachine().getRestoredFrom()));
        boolean blocked = cards.stream()
                .anyMatch(other -> other.wanted().key().equals(wanted.key())
                        || other.slot() == card.slot()
                        || other.mac(instance.getId()).equals(card.mac(instance.getId())));
        return blocked
                ? this
                : withCards(Stream.concat(cards.stream(), Stream.of(card)).toList());
    }

    VirtualHardware withCards(List<NetworkCard> others) {
        return new VirtualHardware(boot, cpus, dimms, disks, others, iso);
    }

    VirtualHardware withIso(String other) {
        return new VirtualHardware(boot, cpus, dimms, disks, cards, other);
    }

    private static int firstFree(int from, List<Integer> taken) {
        return IntStream.iterate(from, number -> number + 1)
                .filter(number -> !taken.contains(number))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the settings in which it differs from an assignment, by their names in the API. */
    List<String> differences(InstanceItem instance) {
        MachineItem machine = instance.getMachine();
        Map<String, Boolean> same = new TreeMap<>();
        same.put("cpu", cpus == cpusOf(instance));
        same.put("memory", memoryBytes() == memoryOf(instance));
        same.put(
                "cpuModel",
                machine.getCpuModel().isEmpty() || machine.getCpuModel().equals(boot.cpuModel()));
        same.put("firmware", machine.getUefi() == boot.uefi());
        same.put("network", GuestAddress.of(instance).equals(boot.address()));
        same.put("cloudInit", CloudInitSeed.digest(instance).equals(boot.cloudInit()));
        same.put("image", iso.equals(isoOf(instance)));
        same.put(
                machine.getInterfacesCount() > 0 ? "interfaces" : "bridges",
                cards.stream()
                        .map(NetworkCard::wanted)
                        .collect(Collectors.toSet())
                        .equals(Set.copyOf(cardsOf(instance))));
        same.put("uuid", boot.uuid().equals(uuidOf(instance)));
        same.put(
                "diskBus",
                instance.getVolumesList().stream()
                        .allMatch(volume -> disk(volume.getId())
                                .filter(disk -> disk.bus() != busOf(volume, instance))
                                .isEmpty()));
        same.put(
                "volumes",
                disks.stream()
                        .map(Disk::volume)
                        .collect(Collectors.toSet())
                        .equals(instance.getVolumesList().stream()
                                .map(VolumeItem::getId)
                                .collect(Collectors.toSet())));
        return same.entrySet().stream()
                .filter(setting -> !setting.getValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
