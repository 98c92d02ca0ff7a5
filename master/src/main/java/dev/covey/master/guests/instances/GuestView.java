package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.Resource;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestInterface;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.MachineSettings;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The size, hardware and volumes of an instance on a worker, as the API returns them.
 *
 * @param vm Whether it is a virtual machine.
 * @param cpuMillis Its processors; 0: no limit. The same holds for memory.
 * @param diskBytes The size of a virtual machine's root disk, or what a container may write; 0: no limit.
 * @param shutdownSeconds How long it may take to shut down; 0: the default.
 * @param machine Absent for containers and for members of elastic clusters.
 * @param identity What the guest sees of these settings; absent without them.
 * @param migration Id of the operation that is migrating it; empty for none.
 * @param disposableDisk Whether a singleton may fail over without the data that is outside its volumes.
 * @param protect Whether Covey keeps all of its volumes replicated.
 * @param snapshots Those of its volumes, oldest first.
 * @param protection What it would lose with its worker. Absent for instances that an elastic cluster replaces.
 */
public record GuestView(
        boolean vm,
        int cpuMillis,
        long memoryBytes,
        long diskBytes,
        long memoryReservationBytes,
        InstanceOptions.RestartPolicy restartPolicy,
        int shutdownSeconds,
        int bootOrder,
        int bootDelaySeconds,
        String sshKey,
        Optional<MachineSettings> machine,
        @OmittedIfEmpty Optional<MachineIdentityView> identity,
        List<MountView> volumes,
        String migration,
        boolean disposableDisk,
        boolean protect,
        List<GuestSnapshotView> snapshots,
        Optional<ProtectionView> protection) {
    /**
     * A snapshot of one or more volumes, from one moment.
     *
     * @param volumes Their names.
     */
    public record GuestSnapshotView(String name, Instant at, List<String> volumes) {
        static List<GuestSnapshotView> of(List<PlacedVolume> volumes) {
            return volumes.stream()
                    .flatMap(volume -> volume.liveSnapshots().stream())
                    .map(snapshot -> new GuestSnapshotView(
                            snapshot.name(),
                            snapshot.at(),
                            volumes.stream()
                                    .filter(volume -> volume.hasSnapshot(snapshot.id()))
                                    .map(PlacedVolume::name)
                                    .toList()))
                    .distinct()
                    .sorted(Comparator.comparing(GuestSnapshotView::at))
                    .toList();
        }
    }

    /**
     * What identifies a virtual machine, including what Covey has derived.
     *
     * @param cards All of its network interfaces, with their MAC addresses.
     */
    public record MachineIdentityView(String smbiosUuid, List<GuestInterface> cards) {
        static MachineIdentityView of(MachineSettings machine, String id) {
            return new MachineIdentityView(
                    machine.uuidFor(id),
                    machine.cards().stream()
                            .map(card -> card.withMac(card.macFor(machine.identityFor(id))))
                            .toList());
        }
    }

    /**
     * An attached volume.
     *
     * @param path The mount point in a container, or / for the root disk of a virtual machine.
     * @param bus The bus of a virtual machine's disk, if that is not the machine's usual one.
     * @param serial By which a virtual machine knows the disk, if that is not the volume's name.
     * @param automatic True if Covey keeps it at a VOLUME of the image, although no setting names it. Otherwise absent.
     */
    public record MountView(
            String id,
            String name,
            String path,
            long bytes,
            boolean readOnly,
            @OmittedIfEmpty Optional<DiskBus> bus,
            @OmittedIfEmpty Optional<String> serial,
            @OmittedIfEmpty Optional<Boolean> automatic) {
        /** Returns the volumes of an instance, or of an elastic cluster's template. */
        public static List<MountView> of(InstanceSpec spec, Resources resources) {
            return spec.onWorker().stream()
                    .flatMap(each -> each.options().volumes().stream())
                    .flatMap(mount -> resources
                            .get(GuestKinds.VOLUME, mount.volume())
                            .map(volume -> new MountView(
                                    volume.id(),
                                    volume.name(),
                                    mount.path(),
                                    volume.spec()
                                            .fixedBytes()
                                            .orElse(volume.spec().bytes()),
                                    mount.readOnly(),
                                    mount.bus(),
                                    Optional.of(mount.serial()).filter(serial -> !serial.isEmpty()),
                                    Optional.of(true).filter(_ -> mount.automatic())))
                            .stream())
                    .toList();
        }
    }

    static GuestView of(String id, WorkerInstanceSpec spec, ViewContext context) {
        Resources resources = context.resources();
        InstanceOptions options = spec.options();
        // A deleted instance is shown once more, when its flavor may be gone as well.
        Optional<FlavorSpec> size = options.size()
                .or(() -> resources.get(GuestKinds.FLAVOR, spec.flavor()).map(Resource::spec));
        List<MountView> volumes = MountView.of(spec, resources);
        long disk = volumes.stream()
                .filter(volume -> volume.path().equals(VolumeMount.ROOT))
                .map(MountView::bytes)
                .findFirst()
                .or(() -> size.map(FlavorSpec::diskBytes))
                .orElse(0L);
        return new GuestView(
                InstanceShape.isMachine(resources, spec),
                size.map(FlavorSpec::cpuMillis).orElse(0),
                size.map(FlavorSpec::memoryBytes).orElse(0L),
                disk,
                size.map(FlavorSpec::memoryReservationBytes).orElse(0L),
                options.restart(),
                options.shutdownSeconds(),
                options.bootOrder(),
                options.bootDelaySeconds(),
                options.sshKey(),
                options.machine(),
                options.machine().map(machine -> MachineIdentityView.of(machine, id)),
                volumes,
                InstanceMigration.active(resources.view(), id)
                        .map(InstanceMigration::operation)
                        .orElse(""),
                options.disposableDisk(),
                options.protect(),
                GuestSnapshotView.of(PlacedVolume.attachedTo(resources, spec)),
                resources
                        .get(GuestKinds.WORKER_INSTANCE, id)
                        .filter(_ -> spec.keepsData())
                        .map(instance -> ProtectionView.of(instance, resources)));
    }
}
