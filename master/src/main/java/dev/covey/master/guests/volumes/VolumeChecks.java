package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;

/** Preconditions that the commands and jobs for volumes share. */
public final class VolumeChecks {

    private VolumeChecks() {}

    /** Refuses a change to a volume while its instance migrates. */
    static void requireNotMigrating(Resources resources, PlacedVolume volume, TransactionBuilder builder) {
        resources
                .get(GuestKinds.INSTANCE, volume.spec().instance())
                .ifPresent(instance -> InstanceMigration.requireNone(resources, instance, builder));
    }

    /** Refuses a volume whose upload is not finished. */
    static void requireUploaded(PlacedVolume volume) {
        if (volume.spec().isUploading()) {
            throw CommandPreconditions.conflict(
                    "volume_incomplete", "The upload to volume '%s' is not finished.".formatted(volume.name()));
        }
    }

    /** Refuses a volume that its worker does not report as ready. */
    public static void requireReady(PlacedVolume volume) {
        requireUploaded(volume);
        Optional<VolumeStatus> status = volume.resource().status();
        if (status.filter(each -> each.state().isUsable()).isEmpty()) {
            throw CommandPreconditions.conflict(
                    "volume_not_ready",
                    "Volume '%s' is not ready. %s"
                            .formatted(
                                    volume.name(), status.map(VolumeStatus::why).orElse(""))
                            .strip());
        }
    }
}
