package dev.covey.master.guests.instances;

import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.scheduler.VolumeRoom;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules for attaching a volume, which creating an instance and attaching later share. */
public final class VolumeAttachments {

    private VolumeAttachments() {}

    /**
     * Plans the volume's side of an attachment and returns the instance's side.
     *
     * @param id of the instance
     */
    public static WorkerInstanceSpec attach(
            Resources resources,
            String id,
            WorkerInstanceSpec instance,
            InstanceSettings.MountRequest request,
            TransactionBuilder builder) {
        PlacedVolume volume = PlacedVolume.find(resources, request.volume());
        if (volume.spec().instance().equals(id)) {
            requireDetached(resources, volume);
        }
        requireSameClass(resources, volume, instance, _ -> true);
        requireClassAllowsSharing(resources, volume, "", instance);
        WorkerInstanceSpec next = mounting(resources, instance, request);
        volume.users(resources).forEach(user -> InstanceMigration.requireNone(resources, user, builder));
        builder.update(
                volume.resource(),
                volume.spec()
                        .attachedTo(id)
                        .withUntrusted(volume.spec()
                                .untrusted()
                                .filter(_ -> instance.options().machine().isPresent())));
        return next;
    }

    /**
     * Returns a volume's specification after an instance has given it up.
     *
     * @param sharer id of a container that keeps it; empty for none
     */
    public static VolumeSpec detached(Resources resources, PlacedVolume volume, String sharer) {
        return volume.markIfUntrusted(resources, volume.spec().attachedTo(sharer));
    }

    /**
     * Returns a warning for each volume of a virtual machine or from a disk image that a container gets in a change.
     */
    public static Stream<String> untrustedVolumes(
            Resources before, Optional<WorkerInstanceSpec> old, Optional<WorkerInstanceSpec> next) {
        return next.filter(spec -> spec.options().machine().isEmpty()).stream()
                .flatMap(spec -> spec.options().volumes().stream())
                .filter(mount -> old.filter(spec -> spec.mounts(mount.volume())).isEmpty())
                .flatMap(mount -> before.get(GuestKinds.VOLUME, mount.volume()).stream())
                .filter(volume -> volume.spec().untrusted().isPresent())
                .map(volume ->
                        "Volume '%s' comes from a virtual machine or a disk image, and the worker's kernel will mount it. A file system that was made to attack the kernel can take over the worker."
                                .formatted(volume.name()));
    }

    /**
     * Returns the template of a service or a job with one more volume, or refuses that. Services that share a volume
     * get their new class one after the other, and none of them fails over until all are singletons.
     */
    public static WorkerInstanceSpec mountingInTemplate(
            Resources resources, WorkerInstanceSpec template, InstanceSettings.MountRequest request) {
        requireSameClass(
                resources,
                PlacedVolume.find(resources, request.volume()),
                template,
                user -> user.owner().isEmpty());
        return mounting(resources, template, request);
    }

    private static void requireSameClass(
            Resources resources,
            PlacedVolume volume,
            WorkerInstanceSpec instance,
            Predicate<WorkerInstanceSpec> compared) {
        volume.users(resources).stream()
                .filter(user -> instance.canShareVolumes()
                        && user.spec().canShareVolumes()
                        && compared.test(user.spec())
                        && user.spec().kind() != instance.kind())
                .findFirst()
                .ifPresent(user -> {
                    throw CommandPreconditions.conflict(
                            "in_use",
                            "Volume '%s' is attached to instance '%s'. Containers that share a volume fail over together, so they need the same class: %s."
                                    .formatted(
                                            volume.name(),
                                            user.name(),
                                            EnumNames.of(user.spec().kind())));
                });
    }

    private static WorkerInstanceSpec mounting(
            Resources resources, WorkerInstanceSpec instance, InstanceSettings.MountRequest request) {
        PlacedVolume volume = PlacedVolume.findLive(resources, request.volume());
        String path = request.path().orElse("");
        boolean readOnly = request.readOnly().orElse(false);
        if (!instance.canShareVolumes()
                || !volume.users(resources).stream()
                        .allMatch(user -> user.spec().canShareVolumes())) {
            requireDetached(resources, volume);
        }
        if (!volume.spec().filling().isEmpty()
                || volume.spec().deleting()
                || (volume.isShared() && isInOperation(resources, volume))) {
            throw CommandPreconditions.conflict(
                    "volume_incomplete",
                    (volume.spec().isUploading()
                                    ? "The upload to volume '%s' is not finished. Repeat its command."
                                    : "Volume '%s' is being written or deleted. See 'covey operations'.")
                            .formatted(volume.name()));
        }
        if (instance.kind() == InstanceClass.REPLICA) {
            throw CommandPreconditions.conflict(
                    "replica_volume",
                    "Volumes require an instance of class keep or singleton, because a replica can run"
                            + " twice and only one instance may open a volume.");
        }
        if (instance.options().machine().isPresent()) {
            FieldChecks.require(
                    path.isEmpty()
                            || (request.isRoot()
                                    && instance.options().rootVolume().equals(Optional.of(volume.id()))),
                    "path",
                    "cannot be set, because a virtual machine mounts its disks itself.");
            FieldChecks.require(!readOnly, "readOnly", "cannot be set for a virtual machine.");
            FieldChecks.require(
                    volume.spec().fixedBytes().equals(Optional.of(volume.spec().bytes())),
                    "volume",
                    "must have been created with a size, or be given one of at least %d MiB, because the disk of a virtual machine does not grow by itself."
                            .formatted(volume.spec().bytes() >> 20));
        } else {
            FieldChecks.require(
                    request.bus().isEmpty() && request.serial().isEmpty(),
                    "volumes",
                    "can have a bus or a serial number only in a virtual machine.");
            FieldChecks.require(
                    path.length() > 1,
                    "path",
                    "is required: it says where the container mounts the volume, such as /data.");
            FieldChecks.require(
                    volume.spec().bytes() >= VolumeSpec.MIN_FILE_SYSTEM_BYTES,
                    "volume",
                    "must have at least 300 MiB for a container's file system.");
        }
        List<VolumeMount> mounts = new ArrayList<>(instance.options().volumes());
        mounts.removeIf(mount -> mount.isRoot() && request.isRoot());
        FieldChecks.require(
                mounts.stream().noneMatch(mount -> mount.volume().equals(volume.id())),
                "volumes",
                "cannot name '" + volume.name() + "' twice.");
        // The disk of a restored instance has kept the serial number of its original.
        boolean ambiguous = volume.name().equals("root")
                || mounts.stream().anyMatch(mount -> mount.serial().equals(volume.name()));
        String serial = request.serial().orElse(ambiguous && !request.isRoot() ? volume.id() : "");
        FieldChecks.require(
                serial.isEmpty()
                        || mounts.stream().noneMatch(mount -> mount.serial().equals(serial)),
                "serial",
                "is that of another disk.");
        mounts.add(new VolumeMount(volume.id(), path, serial, readOnly, request.bus()));
        return instance.with(instance.options().withVolumes(mounts));
    }

    /** A worker's own locks do not keep another worker from a shared volume that it rolls back. */
    private static boolean isInOperation(Resources resources, PlacedVolume volume) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(operation -> operation.spec().parameters().containsValue(volume.id()))
                .anyMatch(operation -> operation
                        .status()
                        .filter(status -> status.state().ended())
                        .isEmpty());
    }

    /** Refuses a volume that an instance or an elastic cluster uses. */
    public static void requireDetached(Resources resources, PlacedVolume volume) {
        requireUnshared(resources, volume, "");
    }

    /** Refuses a volume whose other users the instance with this id cannot have in its class. */
    static void requireClassAllowsSharing(
            Resources resources, PlacedVolume volume, String id, WorkerInstanceSpec instance) {
        if (!instance.canShareVolumes()) {
            requireUnshared(resources, volume, id);
        } else if (instance.kind() == InstanceClass.SINGLETON) {
            requireNoCluster(resources, volume);
        }
    }

    private static void requireNoCluster(Resources resources, PlacedVolume volume) {
        for (var cluster : resources.list(CoreKinds.CLUSTER)) {
            // A failed update goes back to the last healthy version.
            Stream<InstanceSpec> templates = Stream.concat(
                    ElasticSpec.of(cluster.spec()).map(ElasticSpec::member).stream(),
                    ElasticState.of(resources.view(), cluster.id()).stream().flatMap(ElasticState::keptTemplates));
            if (templates.flatMap(each -> each.onWorker().stream()).anyMatch(each -> each.mounts(volume.id()))) {
                throw CommandPreconditions.conflict(
                        "in_use",
                        "Volume '%s' belongs to %s '%s'. Deploy a version without it first."
                                .formatted(
                                        volume.name(),
                                        ElasticSpec.of(cluster.spec())
                                                .map(spec -> spec.shape().noun())
                                                .orElse("cluster"),
                                        cluster.name()));
            }
        }
    }

    /** Refuses a volume that anything but the instance with this id uses. */
    private static void requireUnshared(Resources resources, PlacedVolume volume, String instance) {
        requireNoCluster(resources, volume);
        volume.usersBeside(resources, instance).stream().findFirst().ifPresent(user -> {
            throw CommandPreconditions.conflict(
                    "in_use",
                    "Volume '%s' is attached to instance '%s'. Detach it first.".formatted(volume.name(), user.name()));
        });
    }

    /** Refuses a volume that an instance on this worker cannot have. */
    public static void requireUsable(Resources resources, PlacedVolume volume, String node) {
        if (!volume.isAvailableOn(resources, node)) {
            String where = resources
                    .get(CoreKinds.NODE, volume.location().node())
                    .map(other -> "it is on '%s'".formatted(other.name()))
                    .orElse("that worker lacks its pool");
            throw CommandPreconditions.conflict(
                    "volume_elsewhere",
                    "Volume '%s' is not available on the instance's worker: %s. Migrate the instance first."
                            .formatted(volume.name(), where));
        }
        if (volume.location().node().isEmpty()) {
            VolumeRoom.require(resources, volume.spec(), node, volume.reservedBytes(resources.view()));
        }
    }
}
