package dev.covey.master.guests.instances;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.networks.IpAddressAllocator;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.secrets.SealedEnvironment;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies settings to the specification of a standalone instance, and validates them. */
record InstanceEditor(Resources resources, Key key, InstanceSettings settings, StoreSealer seals) {

    private static final long GIBIBYTE = 1L << 30;

    /** A worker waits five minutes for any answer of its container engine. */
    private static final int MAX_CONTAINER_SHUTDOWN_SECONDS = 240;

    private static final FlavorSpec MACHINE_SIZE = new FlavorSpec(1000, GIBIBYTE, 0);

    /** Returns the specification that a new instance starts from. */
    static WorkerInstanceSpec defaults(
            Resources resources,
            String image,
            boolean machine,
            List<VolumeMount> volumes,
            InstanceSpec.Placement placement) {
        Optional<MachineSettings> hardware = Optional.of(machine)
                .filter(yes -> yes)
                .map(_ -> new MachineSettings(MachineSettings.Firmware.BIOS, commonCpuModel(resources), List.of()));
        var options = new InstanceOptions(
                Optional.of(machine ? MACHINE_SIZE : InstanceShape.usualContainerSize(resources)),
                usualRestartPolicy(machine),
                0,
                0,
                0,
                volumes,
                "",
                hardware,
                List.of(),
                false,
                false,
                List.of(),
                "",
                List.of());
        return new WorkerInstanceSpec(
                image,
                "",
                true,
                List.of(),
                Map.of(),
                List.of(),
                placement,
                InstanceClass.KEEP,
                Optional.empty(),
                LaunchSettings.NONE,
                options);
    }

    /** A card in a worker's bridge bypasses every filter, so only an administrator adds or changes one. */
    static void requireAdminForBridges(InstanceSettings settings, Optional<MachineSettings> old, CommandActor actor) {
        List<GuestInterface> present = old.map(MachineSettings::cards).orElse(List.of());
        var hardware = settings.hardware();
        if (MachineSettings.cards(
                        hardware.interfaces().orElse(List.of()),
                        hardware.bridges().orElse(List.of()))
                .stream()
                .anyMatch(card -> !card.bridge().isEmpty() && !present.contains(card))) {
            actor.require(AccessRole.ADMIN);
        }
    }

    /** Returns the best processor model that every worker with QEMU can run. */
    private static String commonCpuModel(Resources resources) {
        int level = resources.list(CoreKinds.NODE).stream()
                .filter(node -> node.spec().serves(NodePurpose.INSTANCES))
                .flatMap(node -> ObservedNode.of(resources.view(), node.id()).machines().stream())
                .mapToInt(machines -> MachineSettings.PORTABLE_CPU_MODELS.indexOf(machines.cpuModel()))
                .min()
                .orElse(0);
        return MachineSettings.PORTABLE_CPU_MODELS.get(Math.max(level, 0));
    }

    /** Returns the changed specification, and reserves its address in the transaction. */
    WorkerInstanceSpec apply(WorkerInstanceSpec old, TransactionBuilder builder) {
        refuseForeignSettings(old);
        InstanceSettings.InstanceSize changes = settings.size();
        Optional<Resource<FlavorSpec, NoStatus>> flavor =
                changes.flavor().map(name -> resources.find(GuestKinds.FLAVOR, name));
        FlavorSpec base = flavor.map(Resource::spec).orElseGet(() -> InstanceShape.size(resources, old));
        FlavorSpec size = base.overridden(
                changes.cpuMillis(), changes.memoryBytes(), changes.diskBytes(), changes.memoryReservationBytes());
        String flavorId = size.equals(base) ? flavor.map(Resource::id).orElse(old.flavor()) : "";
        var next = new WorkerInstanceSpec(
                settings.image().equals(old.image()) ? old.image() : image(old, settings.image()),
                flavorId,
                settings.running(),
                settings.launch().command(),
                SealedEnvironment.changed(old.environment(), settings.launch().environment(), key.specRow(), seals),
                settings.ports(),
                old.placement(),
                settings.protect() ? InstanceClass.SINGLETON : settings.instanceClass(),
                old.owner(),
                setting(old.setting(), builder),
                options(old.options(), Optional.of(size).filter(_ -> flavorId.isEmpty())));
        if (settings.protect()
                && !old.options().protect()
                && next.options().machine().isEmpty()) {
            FeatureLevel.of(resources.view()).require(3, "Giving a protected container volumes for its data");
        }
        if (next.options().machine().isPresent()) {
            InstanceShape.checkForMachine(size);
            checkDevices(next, next.options().machine().get());
        }
        FieldChecks.require(
                next.kind() != InstanceClass.REPLICA || next.options().volumes().isEmpty(),
                "class",
                "must be keep or singleton, because only one instance may open a volume.");
        return next;
    }

    /** Refuses the settings that would have no effect without a device. */
    private static void checkDevices(WorkerInstanceSpec spec, MachineSettings machine) {
        if (machine.cards().equals(machine.bridgedCards())) {
            String routed = "needs the routed interface. Add one without a bridge (--interface routed).";
            FieldChecks.require(spec.ports().isEmpty(), "ports", routed);
            FieldChecks.require(spec.setting().network().isEmpty(), "backendNetwork", routed);
        }
        FieldChecks.require(
                !machine.noCloudInit()
                        || (spec.options().sshKey().isEmpty()
                                && spec.setting().keypair().isEmpty()
                                && spec.setting().userData().isEmpty()),
                "noCloudInit",
                "cannot be combined with an SSH key, a keypair or user data, which cloud-init installs.");
        FieldChecks.require(
                spec.kind() != InstanceClass.REPLICA || machine.diskBus() != DiskBus.SATA,
                "diskBus",
                "cannot be sata for an instance of class replica.");
    }

    private void refuseForeignSettings(WorkerInstanceSpec old) {
        LaunchInput launch = settings.launch();
        if (old.options().machine().isPresent()) {
            String useUserData = "cannot be set for a virtual machine. Use user data instead.";
            FieldChecks.require(launch.command().isEmpty(), "command", useUserData);
            launch.process().requireDefault(useUserData);
            FieldChecks.require(launch.environment().isEmpty(), "environment", useUserData);
            FieldChecks.require(launch.secrets().isEmpty(), "secrets", useUserData);
            FieldChecks.require(
                    !settings.disposableDisk(),
                    "disposableDisk",
                    "cannot be set for a virtual machine. Replicate its volumes instead.");
            FieldChecks.require(
                    launch.privileges().equals(ContainerPrivileges.DEFAULT),
                    "capabilities",
                    "cannot be set for a virtual machine.");
            return;
        }
        int shutdownSeconds = settings.lifecycle().shutdownSeconds();
        if (shutdownSeconds != old.options().shutdownSeconds()) {
            FieldChecks.range("shutdownSeconds", shutdownSeconds, 0, MAX_CONTAINER_SHUTDOWN_SECONDS);
        }
        FieldChecks.require(
                settings.hardware().equals(InstanceSettings.VirtualHardware.of(Optional.empty())),
                "image",
                "is a container image. Firmware, CPU model, bridges and other hardware apply only to virtual machines.");
    }

    private String image(WorkerInstanceSpec old, String name) {
        boolean hasRoot = old.options().rootVolume().isPresent();
        if (name.isEmpty() && hasRoot) {
            return "";
        }
        Resource<ImageSpec, NoStatus> image = ImageChecks.requireComplete(resources, name);
        ImageSpec.Layout layout = image.spec().layout();
        boolean machine = old.options().machine().isPresent();
        FieldChecks.require(
                layout.isMachine() == machine,
                "image",
                machine ? "must be a virtual machine image." : "must be a container image.");
        FieldChecks.require(
                !machine || image.id().equals(old.image()) || (hasRoot && !layout.isDisk()),
                "image",
                "must be an ISO, because another disk image would erase the root disk.");
        return image.id();
    }

    private InstanceOptions options(InstanceOptions old, Optional<FlavorSpec> size) {
        var lifecycle = settings.lifecycle();
        return new InstanceOptions(
                size,
                lifecycle
                        .restartPolicy()
                        .orElse(usualRestartPolicy(old.machine().isPresent())),
                lifecycle.shutdownSeconds(),
                lifecycle.bootOrder(),
                lifecycle.bootDelaySeconds(),
                old.volumes(),
                settings.sshKey().strip(),
                old.machine().map(machine -> settings.hardware().appliedTo(machine, () -> commonCpuModel(resources))),
                old.hostPorts(),
                settings.disposableDisk(),
                settings.protect(),
                old.files(),
                old.root(),
                old.hostFolders());
    }

    private static InstanceOptions.RestartPolicy usualRestartPolicy(boolean machine) {
        return machine ? InstanceOptions.RestartPolicy.ON_FAILURE : InstanceOptions.RestartPolicy.ALWAYS;
    }

    private LaunchSettings setting(LaunchSettings old, TransactionBuilder builder) {
        LaunchSettings next = settings.launch().onWorker(old, resources, key.specRow(), seals);
        if (next.network().isEmpty() || !next.address().isEmpty()) {
            return next;
        }
        builder.expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE)); // nobody else gets the address
        return next.at(IpAddressAllocator.of(resources, next.network()).next(key.id()));
    }
}
