package dev.covey.master.guests.instances;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeMount;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.ArrayList;
import java.util.List;

/** The rules for attaching a volume, which creating an instance and attaching later share. */
public final class VolumeAttachments {

    private VolumeAttachments() {}

    /**
     * Plans the volume's side of an attachment and returns the instance's side.
     *
     * @param id of the instance
     * @param path the mount point in a container; empty for a virtual machine
     */
    public static WorkerInstanceSpec attach(
            Resources resources,
            String id,
            WorkerInstanceSpec instance,
            PlacedVolume volume,
            String path,
            TransactionBuilder builder) {
        requireDetached(resources, volume);
        if (!volume.spec().filling().isEmpty()
                || volume.spec().deleting()
                || (volume.isShared() && isInOperation(resources, volume))) {
            throw CommandPreconditions.conflict(
                    "volume_incomplete",
                    "Volume '%s' is being written or deleted. See 'covey operations'.".formatted(volume.name()));
        }
        if (instance.kind() == InstanceClass.REPLICA) {
            throw CommandPreconditions.conflict(
                    "replica_volume",
                    "Volumes require an instance of class keep or singleton, because a replica can run"
                            + " twice and only one instance may open a volume.");
        }
        if (instance.options().machine().isPresent()) {
            FieldChecks.require(
                    path.isEmpty(), "path", "cannot be set, because a virtual machine mounts its disks itself.");
        } else {
            FieldChecks.require(
                    path.length() > 1,
                    "path",
                    "is required: it says where the container mounts the volume, such as /data.");
            FieldChecks.require(
                    volume.spec().bytes() >= VolumeSpec.MIN_FILE_SYSTEM_BYTES,
                    "volume",
                    "must have at least 300 MiB for a container's file system.");
        }
        builder.update(volume.resource(), volume.spec().attachedTo(id));
        List<VolumeMount> mounts = new ArrayList<>(instance.options().volumes());
        FieldChecks.require(
                mounts.stream().noneMatch(mount -> mount.volume().equals(volume.id())),
                "volumes",
                "cannot name '" + volume.name() + "' twice.");
        // The disk of a restored instance has kept the serial number of its original.
        boolean ambiguous = volume.name().equals("root")
                || mounts.stream().anyMatch(mount -> mount.serial().equals(volume.name()));
        mounts.add(new VolumeMount(volume.id(), path, ambiguous ? volume.id() : ""));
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

    /** Refuses a volume that an instance uses. */
    public static void requireDetached(Resources resources, PlacedVolume volume) {
        resources.get(GuestKinds.INSTANCE, volume.spec().instance()).ifPresent(user -> {
            throw CommandPreconditions.conflict(
                    "in_use",
                    "Volume '%s' is attached to instance '%s'. Detach it first.".formatted(volume.name(), user.name()));
        });
    }
}
