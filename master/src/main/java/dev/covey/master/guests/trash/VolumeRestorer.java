package dev.covey.master.guests.trash;

import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.model.Key;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;

/**
 * Brings a volume back from the trash, detached. What a failover has left behind returns beside the volume that went
 * on.
 */
public record VolumeRestorer() implements TrashRestorer {
    @Override
    public boolean handles(TrashSpec entry) {
        return entry.isOf(GuestKinds.VOLUME)
                && entry.cause() != TrashSpec.TrashCause.ROLLBACK
                && entry.cause() != TrashSpec.TrashCause.BACKUP_RESTORE;
    }

    @Override
    public Key restore(TrashRestore restore) {
        PlacedVolume volume = PlacedVolume.find(
                restore.resources(), restore.entry().spec().data().getFirst().id());
        if (!volume.location().provisioned()) {
            TrashedLaunch.putBack(restore);
        }
        TrashedVolumes.takeOut(restore, volume, restore.subjectName(GuestKinds.VOLUME));
        return volume.resource().key();
    }
}
