package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.Setting;
import dev.covey.model.SinceLevel;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.FileMount;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.model.guests.storage.VolumeMount;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The settings that only an instance on a worker has.
 *
 * @param size its own size, which takes the place of a flavor
 * @param shutdownSeconds how long it may take to shut down before it is killed; 0 for the default
 * @param bootOrder it starts after the instances on its worker that have a lower number; 0 for none
 * @param bootDelaySeconds how long instances with a higher boot order wait after its start
 * @param sshKey one line of {@code authorized_keys}, in addition to the keypair; empty for none
 * @param machine present for a virtual machine
 * @param hostPorts the ports that the member of a stateful cluster publishes for clients, without a load balancer
 * @param disposableDisk whether a failover may discard what it has written outside its volumes
 * @param protect whether Covey keeps all of its volumes replicated
 * @param files what the container of a service or a job gets from archives
 * @param root id of a single container's own files, which a new image replaces; empty for its first ones
 * @param hostFolders the folders of its worker that the container of a service or a job mounts; see {@link HostFolder}
 */
@Copyable
public record InstanceOptions(
        Optional<FlavorSpec> size,
        RestartPolicy restart,
        int shutdownSeconds,
        int bootOrder,
        int bootDelaySeconds,
        List<VolumeMount> volumes,
        String sshKey,
        Optional<MachineSettings> machine,
        @Setting(byDefault = "[]") List<PublishedPort> hostPorts,
        @Setting(byDefault = "false") boolean disposableDisk,
        @Setting(byDefault = "false") boolean protect,
        @Setting(byDefault = "[]") List<FileMount> files,
        @SinceLevel(3) @Setting(byDefault = "\"\"") String root,
        @SinceLevel(3) @Setting(byDefault = "[]") List<String> hostFolders)
        implements InstanceOptionsBuilder.With {

    /** The options of an instance that sets none. */
    public static final InstanceOptions DEFAULT = new InstanceOptions(
            Optional.empty(),
            RestartPolicy.ALWAYS,
            0,
            0,
            0,
            List.of(),
            "",
            Optional.empty(),
            List.of(),
            false,
            false,
            List.of(),
            "",
            List.of());

    /** The upper bound of the shutdown timeout and the boot delay. */
    public static final int MAX_SECONDS = 3600;

    /** The highest boot order. */
    public static final int MAX_BOOT_ORDER = 1000;

    /** How many volumes an instance may have. */
    public static final int MAX_VOLUMES = 16;

    /** What a worker does when an instance exits or powers itself off. */
    public enum RestartPolicy {
        ALWAYS,
        ON_FAILURE,
        NEVER
    }

    public InstanceOptions {
        FieldChecks.range("shutdownSeconds", shutdownSeconds, 0, MAX_SECONDS);
        FieldChecks.range("bootOrder", bootOrder, 0, MAX_BOOT_ORDER);
        FieldChecks.range("bootDelaySeconds", bootDelaySeconds, 0, MAX_SECONDS);
        hostPorts = PublishedPort.checked("hostPorts", hostPorts);
        hostFolders = HostFolder.checkedMounts(hostFolders);
        files = List.copyOf(files);
        FieldChecks.maxCount("files", files.size(), FileMount.MAX_MOUNTS);
        FieldChecks.require(
                files.stream().map(FileMount::path).distinct().count() == files.size(),
                "files",
                "cannot have a path twice.");
        volumes = List.copyOf(volumes);
        FieldChecks.maxCount("volumes", volumes.size(), MAX_VOLUMES);
        List<String> paths = volumes.stream()
                .map(VolumeMount::path)
                .filter(path -> !path.isEmpty())
                .toList();
        FieldChecks.require(Set.copyOf(paths).size() == paths.size(), "path", "is already used by another volume.");
        if (machine.isPresent()) {
            requireRoomOnBuses(volumes, machine.get().diskBus());
        }
        sshKey = sshKey.isEmpty() ? "" : KeypairSpec.checked("sshKey", sshKey);
    }

    private static void requireRoomOnBuses(List<VolumeMount> volumes, DiskBus usual) {
        for (DiskBus bus : DiskBus.values()) {
            FieldChecks.require(
                    volumes.stream()
                                    .filter(mount -> mount.bus().orElse(usual) == bus)
                                    .count()
                            <= bus.maxDisks(),
                    "volumes",
                    "can have at most %d disks on the bus %s."
                            .formatted(bus.maxDisks(), bus.name().toLowerCase(Locale.ROOT)));
        }
    }

    /** Returns the folders of its worker that a container mounts. */
    public List<HostFolder> mountedFolders() {
        return hostFolders.stream().map(HostFolder::parse).toList();
    }

    /** Returns the worker's bridges that a virtual machine joins. */
    public List<String> bridges() {
        return machine.stream()
                .flatMap(each -> each.bridgedCards().stream())
                .map(GuestInterface::bridge)
                .distinct()
                .toList();
    }

    /** Returns a copy that joins no bridge. */
    public InstanceOptions withoutBridges() {
        return withMachine(machine.map(old -> old.withBridges(List.of())
                .withInterfaces(old.interfaces().stream()
                        .filter(card -> card.bridge().isEmpty())
                        .toList())));
    }

    /** Returns the id of a virtual machine's root volume. */
    public Optional<String> rootVolume() {
        return volumes.stream()
                .filter(VolumeMount::isRoot)
                .map(VolumeMount::volume)
                .findFirst();
    }

    /** Returns the id of the own files of the container with this id. */
    public String rootOf(String instance) {
        return root.isEmpty() ? instance : root;
    }

    /** Returns the mount at a path, if there is one. */
    public Optional<VolumeMount> mountAt(String path) {
        return volumes.stream().filter(mount -> mount.path().equals(path)).findFirst();
    }
}
