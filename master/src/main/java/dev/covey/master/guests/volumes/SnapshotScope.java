package dev.covey.master.guests.volumes;

import dev.covey.master.guests.instances.status.OwnDiskData;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.SharingGroup;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.DisplayNames;
import dev.covey.model.ShellWords;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Finds the volumes that an operation acts on together: a single one, or all that make up an instance's data. The parts
 * of an instance's snapshot have the same id.
 */
final class SnapshotScope {
    private SnapshotScope() {}

    /** Returns at least one volume, or throws the reason why the operation cannot run. */
    static List<PlacedVolume> of(Resources resources, VolumeAction action, VolumeAction.Parameters asked) {
        if (asked.instance().isEmpty()) {
            return ofVolume(resources, action, PlacedVolume.find(resources, asked.volume()), asked.snapshot());
        }
        var instance =
                resources.find(GuestKinds.WORKER_INSTANCE, asked.instance().get());
        List<PlacedVolume> volumes = SharingGroup.of(resources, instance).volumes();
        if (action == VolumeAction.SNAPSHOT) {
            new OwnDiskData(resources, instance)
                    .describe()
                    .or(() -> Optional.of("its own disk").filter(_ -> volumes.isEmpty()))
                    .ifPresent(data -> {
                        throw CommandPreconditions.conflict(
                                "data_outside_volumes",
                                "A snapshot of instance '%s' would lack %s. Its data must be in volumes, and it must have started with them."
                                        .formatted(instance.name(), data));
                    });
            return volumes;
        }
        String id = volumes.stream()
                .flatMap(volume -> volume.snapshots().stream())
                .filter(each -> each.name().equals(asked.snapshot()))
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_snapshot",
                        "Instance '%s' has no snapshot '%s'. See 'covey snapshot list %s'."
                                .formatted(
                                        instance.name(),
                                        DisplayNames.abbreviated(asked.snapshot(), DisplayNames.MAX_LENGTH),
                                        ShellWords.lastArgument(instance.name()))))
                .id();
        if (action == VolumeAction.ROLL_BACK) {
            requireSameVolumes(resources, volumes, id);
        }
        return volumes.stream().filter(volume -> volume.hasSnapshot(id)).toList();
    }

    private static void requireSameVolumes(Resources resources, List<PlacedVolume> attached, String snapshot) {
        for (PlacedVolume volume : attached) {
            if (!volume.hasSnapshot(snapshot)) {
                throw CommandPreconditions.conflict(
                        "partial_rollback",
                        "Volume '%s' is not in this snapshot, and would keep data from another moment. Detach it first."
                                .formatted(volume.name()));
            }
        }
        for (var resource : resources.list(GuestKinds.VOLUME)) {
            PlacedVolume volume = PlacedVolume.of(resources, resource);
            if (wasPartOf(volume, snapshot)
                    && attached.stream().noneMatch(each -> each.id().equals(volume.id()))) {
                throw CommandPreconditions.conflict(
                        "partial_rollback",
                        "Volume '%s is a part of this snapshot, but no longer belongs to this instance or to a container that shares a volume with it. Attach all volumes as they were then."
                                .formatted(volume.spec()
                                        .trashed()
                                        .map(mark -> mark.name() + "' in the trash")
                                        .orElse(volume.name() + "'")));
            }
        }
    }

    /** The copy that a failover or a migration leaves behind has its original's snapshots, but is no part of them. */
    private static boolean wasPartOf(PlacedVolume volume, String snapshot) {
        return volume.snapshots().stream()
                .filter(each -> each.id().equals(snapshot))
                .anyMatch(each -> volume.spec().origin().copy().isEmpty()
                        || !each.at().isBefore(volume.resource().meta().createdAt()));
    }

    private static List<PlacedVolume> ofVolume(
            Resources resources, VolumeAction action, PlacedVolume volume, String name) {
        if (action == VolumeAction.ROLL_BACK
                || (action == VolumeAction.DELETE_SNAPSHOT
                        && VolumeAction.find(volume, name).trash().isEmpty())) {
            String id = VolumeAction.find(volume, name).id();
            volume.users(resources).stream()
                    .filter(user -> SharingGroup.of(resources, user).volumes().stream()
                            .anyMatch(other -> !other.id().equals(volume.id()) && other.hasSnapshot(id)))
                    .findFirst()
                    .ifPresent(user -> {
                        throw CommandPreconditions.conflict(
                                "instance_snapshot",
                                "Snapshot '%s' covers all volumes of instance '%s', and applies to them together. See 'covey snapshot --help'."
                                        .formatted(name, user.name()));
                    });
        }
        return List.of(volume);
    }
}
