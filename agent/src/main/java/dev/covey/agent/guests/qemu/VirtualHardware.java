package dev.covey.agent.guests.qemu;

import dev.covey.model.StoredAt;
import dev.covey.model.guests.MachineSettings;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.MachineItem;
import dev.covey.wire.v1.VolumeItem;
import java.util.Comparator;
import java.util.List;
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
    private static final long MEBIBYTE = 1L << 20;

    /** Linux brings memory online in blocks of this size. */
    private static final long MEMORY_BLOCK = 128 * MEBIBYTE;

    private static final int MIN_CPU_SOCKETS = 16;
    private static final int FIRST_CARD_SLOT = 0x10;

    /**
     * What cannot change until the next start.
     *
     * @param machineType QEMU's versioned name, which later versions keep compatible
     * @param hostCpu the worker's processor, if the model passes it through
     * @param cloudInit a digest of what the guest was told through cloud-init
     */
    record BootSettings(
            String machineType,
            String accelerator,
            String cpuModel,
            String hostCpu,
            boolean uefi,
            int cpus,
            long memoryBytes,
            GuestAddress address,
            String cloudInit) {

        int maxCpus() {
            return Math.max(cpus, MIN_CPU_SOCKETS);
        }

        /** The guest reserves address space for all that may be added, so this is not much more. */
        long maxMemoryBytes() {
            return Math.max(4 * memoryBytes, memoryBytes + 2048 * MEBIBYTE);
        }
    }

    /**
     * A volume on the SCSI bus.
     *
     * @param volume its id
     * @param serial by which the guest knows it
     * @param copy the name of its data on this worker
     */
    record Disk(String volume, String serial, String copy, int lun, long bytes) {

        /** Returns the name of its block node. */
        String id() {
            return "disk" + lun;
        }

        String device() {
            return "scsi-" + id();
        }
    }

    /**
     * A network interface.
     *
     * @param bridge the worker's bridge that it is in; empty for the routed first interface
     */
    record NetworkCard(String bridge, int slot) {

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
                model.equals(MachineSettings.HOST_CPU) ? qemu.hostCpu() : "",
                instance.getMachine().getUefi(),
                cpusOf(instance),
                memoryOf(instance),
                GuestAddress.of(instance),
                CloudInitSeed.digest(instance));
        VirtualHardware hardware = new VirtualHardware(
                boot,
                boot.cpus(),
                List.of(),
                List.of(),
                List.of(new NetworkCard("", FIRST_CARD_SLOT)),
                isoOf(instance));
        for (VolumeItem volume : instance.getVolumesList()) {
            hardware = hardware.with(volume);
        }
        for (String bridge : instance.getMachine().getBridgesList()) {
            hardware = hardware.withCard(bridge);
        }
        return hardware;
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
    VirtualHardware with(VolumeItem volume) {
        int lun = disk(volume.getId())
                .map(Disk::lun)
                .orElseGet(() -> firstFree(0, disks.stream().map(Disk::lun).toList()));
        Stream<Disk> others = disks.stream().filter(disk -> disk.lun() != lun);
        return withDisks(Stream.concat(
                        others,
                        Stream.of(
                                new Disk(volume.getId(), volume.getSerial(), volume.getCopy(), lun, volume.getSize())))
                .sorted(Comparator.comparingInt(Disk::lun))
                .toList());
    }

    VirtualHardware withDisks(List<Disk> others) {
        return new VirtualHardware(boot, cpus, dimms, others, cards, iso);
    }

    /** Returns a copy that has a network interface in a bridge. */
    VirtualHardware withCard(String bridge) {
        if (cards.stream().anyMatch(card -> card.bridge().equals(bridge))) {
            return this;
        }
        return withCards(Stream.concat(
                        cards.stream(),
                        Stream.of(new NetworkCard(
                                bridge,
                                firstFree(
                                        FIRST_CARD_SLOT,
                                        cards.stream().map(NetworkCard::slot).toList()))))
                .toList());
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
                "bridges",
                cards.stream()
                        .map(NetworkCard::bridge)
                        .filter(bridge -> !bridge.isEmpty())
                        .collect(Collectors.toSet())
                        .equals(Set.copyOf(machine.getBridgesList())));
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
