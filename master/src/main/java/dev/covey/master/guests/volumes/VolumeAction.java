package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.ShellWords;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/** The operations that a volume's worker carries out on request. */
public enum VolumeAction {
    SNAPSHOT("volume-snapshot", "Take the snapshot"),
    ROLL_BACK("volume-rollback", "Restore the snapshot's data"),
    DELETE_SNAPSHOT("volume-snapshot-delete", "Delete the snapshot"),
    REPLICATE("volume-replicate", "Update the replica"),
    VERIFY("volume-verify", "Compare the volume with its replica");

    /**
     * What an operation acts on.
     *
     * @param volume its id; empty with an instance
     * @param snapshot its name; empty if the action has none
     * @param instance its id, to act on all of its volumes
     */
    @StoredAt("parameters/volume")
    record Parameters(String volume, String snapshot, Optional<String> instance) {}

    private final String type;
    private final String stage;

    VolumeAction(String type, String stage) {
        this.type = type;
        this.stage = stage;
    }

    String type() {
        return type;
    }

    String stage() {
        return stage;
    }

    /** Returns the volumes to act on, and refuses unless that can be done now. The request and the job both check. */
    List<PlacedVolume> check(Resources resources, Parameters asked, TransactionBuilder builder) {
        List<PlacedVolume> volumes = SnapshotScope.of(resources, this, asked);
        volumes.forEach(volume -> check(resources, volume, asked.snapshot(), builder));
        return volumes;
    }

    void check(Resources resources, PlacedVolume volume, String snapshot, TransactionBuilder builder) {
        VolumeChecks.requireReady(volume);
        VolumeChecks.requireNotMigrating(resources, volume, builder);
        switch (this) {
            case SNAPSHOT -> {
                FieldChecks.name("name", snapshot);
                FieldChecks.maxCount("snapshots", volume.liveSnapshots().size() + 1, VolumeSpec.MAX_SNAPSHOTS);
                FieldChecks.require(
                        volume.snapshots().stream()
                                .noneMatch(each -> each.name().equals(snapshot)),
                        "name",
                        "'" + snapshot + "' is taken by another snapshot of this volume.");
            }
            case ROLL_BACK -> {
                var _ = find(volume, snapshot);
                if (volume.snapshots().size() - volume.liveSnapshots().size() >= VolumeSpec.MAX_SNAPSHOTS) {
                    throw CommandPreconditions.conflict(
                            "trash_full",
                            "The trash has the data from before %d rollbacks of volume '%s', which is the limit. Empty some with 'covey trash empty'."
                                    .formatted(VolumeSpec.MAX_SNAPSHOTS, volume.name()));
                }
                volume.users(resources).stream()
                        .filter(instance -> instance.status()
                                .filter(status -> status.state() == InstanceStatus.State.STOPPED)
                                .isEmpty())
                        .findFirst()
                        .ifPresent(instance -> {
                            throw CommandPreconditions.conflict(
                                    "not_stopped",
                                    "Cannot roll back while instance '%1$s' is running. Run 'covey instance stop %2$s'."
                                            .formatted(instance.name(), ShellWords.lastArgument(instance.name())));
                        });
            }
            case DELETE_SNAPSHOT -> {
                var _ = find(volume, snapshot);
            }
            case REPLICATE, VERIFY ->
                FieldChecks.require(
                        volume.replicaNode()
                                .flatMap(node -> resources.get(CoreKinds.NODE, node))
                                .isPresent(),
                        "volume",
                        "'" + volume.name() + "' is not replicated.");
        }
    }

    static VolumeSpec.VolumeSnapshot find(PlacedVolume volume, String name) {
        return volume.snapshots().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_snapshot",
                        "Volume '%s' has no snapshot '%s'. See 'covey volume snapshots %s'."
                                .formatted(
                                        volume.name(),
                                        DisplayNames.abbreviated(name, DisplayNames.MAX_LENGTH),
                                        ShellWords.lastArgument(volume.name()))));
    }
}
