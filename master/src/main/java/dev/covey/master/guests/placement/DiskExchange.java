package dev.covey.master.guests.placement;

import dev.covey.master.platform.trash.TrashBin;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;

/**
 * Gives a volume the disk of another, which goes to the trash with the first one's disk. Snapshots stay with their
 * disks. The volume keeps its id, so nothing that mounts it changes, and another exchange undoes this one.
 */
public final class DiskExchange {
    private DiskExchange() {}

    /** Adds the exchange to the transaction of an entry. No instance may have the volume open. */
    public static void plan(Resources resources, TrashBin bin, PlacedVolume volume, PlacedVolume other) {
        VolumeStatus.Location old = volume.location();
        // Both disks count as newer than any record of them, and the volume gets a new replica.
        int failovers = 1 + Math.max(old.failovers(), other.location().failovers());
        int moves = 1 + Math.max(old.moves(), other.location().moves());
        bin.builder()
                .update(
                        volume.resource(),
                        volume.spec()
                                .withDiskOfAtLeast(other.spec().bytes())
                                .withPool(other.spec().pool())
                                .withHoldsData(true)
                                .withSnapshots(snapshots(other, failovers)))
                .status(volume.resource().key(), status(volume, other, failovers, moves));
        if (!old.provisioned()) {
            bin.builder().delete(other.resource());
            return;
        }
        VolumeSpec kept = VolumeSpec.of(
                        volume.spec().bytes(), volume.spec().pool(), new VolumeSpec.Origin(old.node(), "", old.copy()))
                .withGrowth(volume.spec().growth())
                .withSnapshots(snapshots(volume, failovers));
        bin.hold(new TrashSpec.TrashedData(TrashSpec.DataForm.VOLUME, other.id(), "", Optional.of(volume.id())));
        bin.builder()
                .update(
                        other.resource(),
                        other.resource()
                                .meta()
                                .named(TrashedVolumes.hiddenName(volume.name(), other.id()))
                                .next(),
                        TrashedVolumes.marked(volume.markIfUntrusted(resources, kept), bin, volume.name()))
                .status(other.resource().key(), status(other, volume, failovers, moves));
    }

    private static List<VolumeSpec.VolumeSnapshot> snapshots(PlacedVolume volume, int failovers) {
        return volume.snapshots().stream().map(each -> each.after(failovers)).toList();
    }

    /** Returns the status of a volume that has just got the disk of another. */
    private static VolumeStatus status(PlacedVolume volume, PlacedVolume other, int failovers, int moves) {
        VolumeStatus.Location old = volume.location();
        VolumeStatus.Location disk = other.location();
        var next = new VolumeStatus.Location(
                disk.node(),
                disk.copy(),
                true,
                false,
                disk.node().equals(old.node()) ? old.previousNode() : old.node(),
                failovers,
                moves,
                disk.incarnation());
        return VolumeStatus.pendingAt(next, other.space());
    }
}
