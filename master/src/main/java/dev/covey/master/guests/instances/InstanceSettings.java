package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What users set of a standalone instance.
 *
 * @param image Its image. A disk image or an ISO makes a virtual machine. For a virtual machine, an empty value ejects
 *     an ISO or releases the image that it came from. A new instance needs one, unless a volume with the path / is its
 *     root disk.
 * @param running Whether it should run.
 * @param ports The ports to publish on its worker.
 * @param instanceClass What happens to it when its worker is lost.
 * @param disposableDisk Whether a singleton container may fail over without the data that is outside its volumes.
 *     Otherwise it waits for its worker if it has such data.
 * @param protect Whether it should survive the loss of its worker. It becomes a singleton, each VOLUME of its image
 *     gets a volume, and all of its volumes are replicated to another worker every five seconds.
 * @param sshKey A public key that can log in, as a line of authorized_keys; empty for none.
 */
public record InstanceSettings(
        @Setting(byDefault = "\"\"", label = "IMAGE", optionHelp = "An update replaces a container's own disk.")
        String image,

        @FlattenedFields InstanceSize size,

        @Setting(byDefault = "true", option = Setting.NO_OPTION)
        boolean running,

        @FlattenedFields LaunchInput launch,

        @Setting(byDefault = "[]", option = Setting.NO_OPTION)
        List<PublishedPort> ports,

        @Setting(
                byDefault = "\"keep\"",
                option = "--class",
                label = "keep|replica|singleton",
                optionHelp =
                        "keep (default): it waits for the worker, with its disk. replica: a replacement starts elsewhere. singleton: a replacement starts once the old one is certain to have stopped.")
        @JsonProperty("class")
        InstanceClass instanceClass,

        @Setting(byDefault = "false") boolean disposableDisk,
        @Setting(byDefault = "false") boolean protect,

        @Setting(byDefault = "\"\"", option = Setting.NO_OPTION)
        String sshKey,

        @FlattenedFields StartAndStop lifecycle,
        @FlattenedFields VirtualHardware hardware,
        @FlattenedFields PlacementInput placement,
        @FlattenedFields InitialDisks disks) {
    /**
     * A change of an instance's size. What it leaves out stays as it is.
     *
     * @param flavor A named size. The processors, memory and disk override parts of it.
     * @param cpuMillis The number of processors.
     * @param memoryBytes Memory limit.
     * @param diskBytes The size of a virtual machine's root disk, or what a container may write.
     * @param memoryReservationBytes The memory that its worker keeps for a container; 0 for its limit, or else 64 MiB.
     */
    public record InstanceSize(
            @Setting(writeOnly = true, label = "FLAVOR") Optional<String> flavor,

            @Setting(
                    writeOnly = true,
                    option = "--cpu",
                    format = ValueFormat.CORES,
                    optionHelp =
                            "Such as 2; for a container also 0.5. Defaults to 1 for a virtual machine, else to 0 for no limit.")
            Optional<Integer> cpuMillis,

            @Setting(
                    writeOnly = true,
                    option = "--memory",
                    format = ValueFormat.CAPACITY,
                    optionHelp = "Defaults to 1G for a virtual machine, else to 0 for no limit.")
            Optional<Long> memoryBytes,

            @Setting(
                    writeOnly = true,
                    option = "--disk",
                    format = ValueFormat.CAPACITY,
                    optionHelp = "A root disk defaults to 10G.")
            Optional<Long> diskBytes,

            @Setting(writeOnly = true, option = "--memory-reservation", format = ValueFormat.CAPACITY)
            Optional<Long> memoryReservationBytes) {}
    /**
     * When an instance starts, and how it stops.
     *
     * @param restartPolicy When it starts again after it exits.
     * @param shutdownSeconds How long it may take to shut down before it is killed; 0 for 10 seconds, or 60 for a
     *     virtual machine.
     * @param bootOrder It starts after the instances on its worker that have a lower number; 0 if it waits for none.
     * @param bootDelaySeconds How long instances with a higher boot order wait after its start.
     */
    public record StartAndStop(
            @Setting(
                    label = "always|on-failure|never",
                    optionHelp = "Defaults to always for containers and on-failure for virtual machines.")
            Optional<InstanceOptions.RestartPolicy> restartPolicy,

            @Setting(
                    byDefault = "0",
                    min = 0,
                    max = InstanceOptions.MAX_SECONDS,
                    option = "--shutdown-timeout",
                    format = ValueFormat.SECONDS)
            int shutdownSeconds,

            @Setting(byDefault = "0", min = 0, max = InstanceOptions.MAX_BOOT_ORDER)
            int bootOrder,

            @Setting(
                    byDefault = "0",
                    min = 0,
                    max = InstanceOptions.MAX_SECONDS,
                    option = "--boot-delay",
                    format = ValueFormat.SECONDS)
            int bootDelaySeconds) {}
    /**
     * What only a virtual machine has.
     *
     * @param firmware How a virtual machine boots.
     * @param cpuModel Processor of a virtual machine. Default: the best that all workers have.
     * @param bridges Linux bridges of the worker; a virtual machine gets a network interface in each.
     * @param interfaces The network interfaces of a virtual machine, instead of the routed one. Those of bridges come
     *     after them.
     * @param diskBus How a virtual machine sees its disks. Use sata for a system without virtio drivers.
     * @param uuid The SMBIOS UUID of a virtual machine. Default: derived from the instance's id.
     * @param noCloudInit Whether a virtual machine gets no cloud-init drive, so that it keeps its host name, keys and
     *     network settings.
     */
    public record VirtualHardware(
            @Setting(label = "bios|uefi", optionHelp = "Defaults to bios.")
            Optional<MachineSettings.Firmware> firmware,

            @Setting(label = "MODEL", optionHelp = "Use x86-64-v1 to x86-64-v4, or host.")
            Optional<String> cpuModel,

            @Setting(option = "--bridge", label = "BRIDGE", optionHelp = "Replaces all; '' for none.")
            Optional<List<String>> bridges,

            @Setting(option = Setting.NO_OPTION) Optional<List<GuestInterface>> interfaces,

            @Setting(label = "scsi|virtio|sata", optionHelp = "Defaults to scsi.")
            Optional<DiskBus> diskBus,

            @Setting(label = "UUID") Optional<String> uuid,
            @Setting(option = "--skip-cloud-init") Optional<Boolean> noCloudInit) {

        /** Returns the hardware with these settings. What they leave out has its default. */
        MachineSettings appliedTo(MachineSettings old, Supplier<String> usualCpuModel) {
            return new MachineSettings(
                    firmware.orElse(MachineSettings.Firmware.BIOS),
                    cpuModel.orElseGet(usualCpuModel),
                    bridges.orElse(List.of()),
                    interfaces.orElse(List.of()),
                    diskBus.orElse(DiskBus.SCSI),
                    uuid.orElse(""),
                    noCloudInit.orElse(false),
                    old.restoredFrom());
        }

        static VirtualHardware of(Optional<MachineSettings> machine) {
            return new VirtualHardware(
                    machine.map(MachineSettings::firmware),
                    machine.map(MachineSettings::cpuModel),
                    machine.map(MachineSettings::bridges),
                    machine.map(MachineSettings::interfaces),
                    machine.map(MachineSettings::diskBus),
                    machine.map(MachineSettings::uuid),
                    machine.map(MachineSettings::noCloudInit));
        }
    }
    /**
     * Which workers may run an instance.
     *
     * @param node The worker that it is pinned to; empty for none. An update can name only its current worker.
     * @param zone Only workers of this zone.
     * @param apart Anti-affinity group: its instances run on different workers.
     * @param together Affinity group: its instances share a worker.
     * @param prefer The preferred worker.
     */
    public record PlacementInput(
            @Setting(byDefault = "\"\"", refersTo = NodeSpec.class)
            String node,

            @Setting(byDefault = "\"\"", fixed = true, label = "ZONE")
            String zone,

            @Setting(byDefault = "\"\"", fixed = true, label = "WORD")
            String apart,

            @Setting(byDefault = "\"\"", fixed = true, label = "WORD")
            String together,

            @Setting(byDefault = "\"\"", fixed = true, refersTo = NodeSpec.class)
            String prefer) {
        /** Refuses constraints that contradict each other, before any name is looked up. */
        public PlacementInput {
            // The first instance of an affinity group determines where the others run.
            FieldChecks.require(
                    prefer.isEmpty() || together.isEmpty(),
                    "prefer",
                    "cannot be combined with keeping instances together.");
        }

        InstanceSpec.Placement feasible(Resources resources) {
            return AffinityValidator.feasible(
                    resources, new InstanceSpec.Placement(node, zone, apart, together, prefer));
        }
    }
    /**
     * The disks with which an instance is created.
     *
     * @param vm Whether it must be a virtual machine. Default: its image decides.
     * @param pool The pool of a virtual machine's root volume. Default: the worker's data directory.
     * @param volumes Existing volumes to attach.
     */
    public record InitialDisks(
            @Setting(fixed = true, writeOnly = true) Optional<Boolean> vm,

            @Setting(fixed = true, writeOnly = true, label = "POOL")
            Optional<String> pool,

            @Setting(
                    fixed = true,
                    fixedAdvice = "Attach or detach a volume instead.",
                    writeOnly = true,
                    option = Setting.NO_OPTION)
            Optional<List<MountRequest>> volumes) {}

    /**
     * An existing volume to attach.
     *
     * @param volume Name or id of the volume.
     * @param path The mount point in a container, or / for the root disk of a new virtual machine.
     * @param readOnly Whether the container can only read it.
     * @param bus How a virtual machine sees it. Default: as its other disks.
     * @param serial The serial number by which a virtual machine knows it. Default: the volume's name.
     */
    public record MountRequest(
            String volume,
            Optional<String> path,
            Optional<Boolean> readOnly,
            Optional<DiskBus> bus,
            Optional<String> serial) {

        /** Creates a request without settings for a virtual machine. */
        public MountRequest(String volume, Optional<String> path, Optional<Boolean> readOnly) {
            this(volume, path, readOnly, Optional.empty(), Optional.empty());
        }

        boolean isRoot() {
            return path.equals(Optional.of(VolumeMount.ROOT));
        }
    }

    /** Returns the settings of an instance on a worker or in a cloud. */
    static InstanceSettings of(InstanceSpec spec) {
        InstanceOptions options =
                spec.onWorker().map(WorkerInstanceSpec::options).orElse(InstanceOptions.DEFAULT);
        var where = spec.onWorker().map(WorkerInstanceSpec::placement).orElse(InstanceSpec.Placement.NONE);

        return new InstanceSettings(
                spec.image(),
                new InstanceSize(
                        Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty()),
                spec.wantsToRun(),
                LaunchInput.of(spec),
                spec.ports(),
                spec.onWorker().map(WorkerInstanceSpec::kind).orElse(InstanceClass.REPLICA),
                options.disposableDisk(),
                options.protect(),
                options.sshKey(),
                new StartAndStop(
                        Optional.of(options.restart()),
                        options.shutdownSeconds(),
                        options.bootOrder(),
                        options.bootDelaySeconds()),
                VirtualHardware.of(options.machine()),
                new PlacementInput(where.node(), where.zone(), where.apart(), where.together(), where.prefer()),
                new InitialDisks(Optional.empty(), Optional.empty(), Optional.empty()));
    }
}
