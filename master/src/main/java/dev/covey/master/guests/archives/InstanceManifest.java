package dev.covey.master.guests.archives;

import dev.covey.master.guests.instances.WorkerInstanceCheck;
import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.Type;
import dev.covey.model.claims.ClaimedItem;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.DiskBus;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.wire.v1.ArchiveRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The settings of an instance in a form that another cluster can use: names instead of ids, and variables in the clear.
 * User data is left out, because it has already run on these disks.
 *
 * @param format rises when older versions can no longer read an archive
 * @param options with the instance's size and without its volumes
 * @param instance id of the original, from which a virtual machine's addresses derive; absent in archives of 0.1.0
 */
@OmitsAbsentFields
@Copyable
@StoredAt("file/archive-manifest")
public record InstanceManifest(
        int format,
        Map<String, String> labels,
        List<String> command,
        Map<String, String> environment,
        List<PublishedPort> ports,
        InstanceClass kind,
        Access access,
        InstanceOptions options,
        List<Disk> disks,
        Optional<String> instance)
        implements InstanceManifestBuilder.With {
    private static final int FORMAT = 1;

    /**
     * How an instance is reached, and what it may do.
     *
     * @param network its name; empty for none
     * @param keypair its name; empty for none
     * @param secrets their ids by target; with names, an archive from elsewhere could ask for any secret
     */
    public record Access(
            String network,
            String keypair,
            ContainerPrivileges privileges,
            Map<String, String> secrets,
            Optional<ContainerProcess> process) {}

    /**
     * One volume.
     *
     * @param path as in {@link VolumeMount}
     * @param pool its name; empty for the default pool
     * @param serial by which a virtual machine knows it, and must find it in a copy
     * @param bus as in {@link VolumeMount}
     */
    @OmitsAbsentFields
    public record Disk(
            String name,
            String path,
            long bytes,
            String pool,
            String serial,
            Optional<DiskBus> bus,
            Optional<CopiedGrowth> growth) {}

    public InstanceManifest {
        FieldChecks.that(format == FORMAT, "the archive's format", "1", format);
        FieldChecks.maxCount("disks", disks.size(), InstanceCopyJob.MAX_DISKS);
        boolean machine = options.machine().isPresent();
        FieldChecks.require(
                options.size().isPresent()
                        && disks.stream().anyMatch(disk -> disk.path().equals(VolumeMount.ROOT)) == machine
                        && disks.stream().allMatch(disk -> (disk.path().length() > 1) != machine)
                        && (disks.isEmpty() || kind != InstanceClass.REPLICA),
                "the archive's manifest",
                "describes neither a container nor a virtual machine.");
    }

    /** Returns an instance that has the UUID or a MAC address of this virtual machine. */
    Optional<Resource<WorkerInstanceSpec, InstanceStatus>> twinIn(Resources resources) {
        Set<String> own = options.machine().stream()
                .flatMap(machine -> machine.identifiersFor(instance.orElse("")))
                .collect(Collectors.toSet());
        return resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(other -> other.spec().options().machine().stream()
                        .flatMap(machine -> machine.identifiersFor(other.id()))
                        .anyMatch(own::contains))
                .findFirst();
    }

    InstanceManifest withoutBridges() {
        return withOptions(options.withoutBridges());
    }

    /** Returns a copy that does not publish these ports of a worker. */
    public InstanceManifest withoutPorts(List<ClaimedItem.Port> outside) {
        List<PublishedPort> kept = ports.stream()
                .filter(port -> !outside.contains(port.onWorker()))
                .toList();
        return withPorts(kept);
    }

    /** Returns why an instance cannot be copied now. */
    public static Optional<String> obstacle(
            Resources resources, Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        WorkerInstanceSpec spec = instance.spec();
        if (!spec.keepsData()) {
            return Optional.of("it belongs to an elastic cluster");
        }
        if (InstanceShape.isMachine(resources, spec)
                && spec.options().rootVolume().isEmpty()) {
            return Optional.of("a virtual machine of class replica has no disk that lasts");
        }
        return Optional.of("it is not on a worker yet")
                .filter(_ -> nodeOf(instance).isEmpty());
    }

    /** Finds an instance, and refuses one that cannot be copied. */
    public static Resource<WorkerInstanceSpec, InstanceStatus> find(Resources resources, String name) {
        WorkerInstanceCheck.expect(resources.find(GuestKinds.INSTANCE, name));
        var instance = resources.find(GuestKinds.WORKER_INSTANCE, name);
        obstacle(resources, instance).ifPresent(why -> {
            throw CommandPreconditions.conflict(
                    "not_copyable", "Cannot copy instance '%s': %s.".formatted(instance.name(), why));
        });
        return instance;
    }

    private static String nodeOf(Resource<WorkerInstanceSpec, InstanceStatus> instance) {
        return instance.status().map(InstanceStatus::node).orElse("");
    }

    /** Returns the request that has an instance's worker read it as an archive. */
    public static ArchiveTransfer.End source(Resources resources, String name, StoreSealer seals) {
        var instance = find(resources, name);
        InstanceMigration.requireNone(resources, instance, new TransactionBuilder(resources.view()));
        var source = ArchiveRequest.InstanceSource.newBuilder()
                .setId(instance.id())
                .setOwnDiskHasData(new OwnDiskData(resources, instance).mayChangeWithVolumes())
                .setSparse(true);
        List<Disk> disks = new ArrayList<>();
        for (VolumeMount mount : instance.spec().options().volumes()) {
            var volume = resources.require(GuestKinds.VOLUME, mount.volume());
            source.addVolumes(volume.id()).addSizes(volume.spec().bytes());
            disks.add(new Disk(
                    volume.name(),
                    mount.path(),
                    volume.spec().bytes(),
                    nameOf(resources, GuestKinds.POOL, volume.spec().pool()),
                    mount.serialOr(volume.name()),
                    mount.bus(),
                    PlacedVolume.of(resources, volume).copiedGrowth()));
        }
        source.setManifest(Json.text(of(resources, instance, disks, seals)));
        return new ArchiveTransfer.End(
                nodeOf(instance),
                ArchiveRequest.newBuilder().setInstance(source).build());
    }

    private static InstanceManifest of(
            Resources resources,
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            List<Disk> disks,
            StoreSealer seals) {
        WorkerInstanceSpec spec = instance.spec();
        Map<String, String> environment = new TreeMap<>();
        spec.environment()
                .forEach((name, value) -> environment.put(name, seals.open(spec.sealedFor(instance.key()), value)));
        InstanceOptions old = spec.options();
        return new InstanceManifest(
                FORMAT,
                instance.meta().labels(),
                spec.command(),
                environment,
                // A member's other port is only for its load balancers.
                spec.owner().isPresent() ? old.hostPorts() : spec.ports(),
                spec.kind(),
                new Access(
                        nameOf(resources, GuestKinds.NETWORK, spec.setting().network()),
                        nameOf(resources, GuestKinds.KEYPAIR, spec.setting().keypair()),
                        spec.setting().privileges(),
                        spec.setting().secrets().stream()
                                .collect(Collectors.toMap(SecretBinding::target, SecretBinding::secret)),
                        Optional.of(spec.setting().process())),
                old.with()
                        .size(Optional.of(InstanceShape.size(resources, spec)))
                        .volumes(List.of())
                        .hostPorts(List.of())
                        .files(List.of())
                        .build(),
                disks,
                Optional.of(instance.id()));
    }

    private static String nameOf(Resources resources, Type<?, ?> type, String id) {
        return resources.get(type, id).map(Resource::name).orElse("");
    }

    @Override
    public String toString() {
        return "InstanceManifest[redacted]";
    }
}
