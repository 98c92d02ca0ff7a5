package dev.covey.master.guests.placement;

import dev.covey.master.platform.command.CommandSequence;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Optional;

/**
 * Puts volumes into the trash, and takes them out. Such a volume keeps its row, so its worker, its replica and a
 * restored cluster treat it like any other. It gives up its name, and the API does not show it.
 */
public final class TrashedVolumes {
    private TrashedVolumes() {}

    /** Adds a volume to an entry, with the specification that it is to keep there. */
    public static void put(TrashBin bin, PlacedVolume volume, VolumeSpec spec) {
        bin.hold(TrashSpec.DataForm.VOLUME, volume.id(), "");
        bin.copy(new Key(GuestKinds.IMAGE, spec.origin().image()).specRow());
        bin.builder()
                .update(
                        volume.resource(),
                        volume.resource()
                                .meta()
                                .named(hiddenName(volume.name(), volume.id()))
                                .next(),
                        marked(spec, bin, volume.name()));
    }

    /**
     * Puts a copy that another one has superseded into the trash as a volume, and returns its name.
     *
     * @param identity has the id and the time of the new volume
     */
    static String keepCopy(
            Resources resources,
            TransactionBuilder builder,
            PlacedVolume volume,
            VolumeSpec.Origin copy,
            TrashSpec.TrashCause cause,
            ResourceMeta identity) {
        String id = identity.id();
        String name = "%s-%s-%s"
                .formatted(DisplayNames.prefix(volume.name(), 36), suffix(cause), id.substring(id.length() - 8));
        VolumeSpec kept = VolumeSpec.of(volume.spec().bytes(), volume.spec().pool(), copy)
                .withGrowth(volume.spec().growth())
                .withSnapshots(volume.snapshots().stream()
                        .filter(_ -> copy.copy().equals(volume.location().copy()))
                        .map(each -> new VolumeSpec.VolumeSnapshot(each.id(), each.name(), each.at(), each.bytes(), 0))
                        .toList());
        var bin = new TrashBin(resources.view(), builder, identity.named(name), volume.resource(), cause, "");
        bin.hold(TrashSpec.DataForm.VOLUME, id, "");
        builder.create(
                identity.named(hiddenName(name, id)), marked(volume.markIfUntrusted(resources, kept), bin, name));
        bin.close();
        return name;
    }

    static String suffix(TrashSpec.TrashCause cause) {
        return "before-" + (cause == TrashSpec.TrashCause.CLUSTER_RESTORE ? "restore" : EnumNames.of(cause));
    }

    static VolumeSpec marked(VolumeSpec spec, TrashBin bin, String name) {
        return spec.withTrashed(Optional.of(new VolumeSpec.Trashed(bin.id(), name)));
    }

    static String hiddenName(String name, String id) {
        return "%s-in-trash-%s".formatted(DisplayNames.prefix(name, 40), id.substring(Math.max(0, id.length() - 8)));
    }

    /** Returns whether a volume's entry was emptied, and the last instance has left the volume. */
    static boolean isEmptied(Resources resources, PlacedVolume volume) {
        return volume.spec()
                        .trashed()
                        .filter(mark -> !resources.exists(CoreKinds.TRASH, mark.entry()))
                        .isPresent()
                && volume.users(resources).isEmpty()
                && volume.services(resources).isEmpty();
    }

    /** Returns a volume that is in use, or that the trash still has. */
    public static Optional<PlacedVolume> available(Resources resources, String id) {
        return resources
                .get(GuestKinds.VOLUME, id)
                .filter(volume -> !volume.spec().deleting()
                        && volume.spec()
                                .trashed()
                                .filter(mark -> !resources.exists(CoreKinds.TRASH, mark.entry()))
                                .isEmpty())
                .map(volume -> PlacedVolume.of(resources, volume));
    }

    /**
     * Takes an {@link #available} volume out of the trash if it is there. It gets its name back, or that with a number.
     */
    public static void takeOut(CommandSequence changes, PlacedVolume volume) {
        volume.spec()
                .trashed()
                .ifPresent(mark -> takeOut(changes, volume, changes.freeName(GuestKinds.VOLUME, mark.name())));
    }

    /** Takes a volume out of the trash. The volume's own entry ends with that. */
    public static void takeOut(CommandSequence changes, PlacedVolume volume, String name) {
        var entry = changes.resources()
                .require(CoreKinds.TRASH, volume.spec().trashed().orElseThrow().entry());
        List<TrashSpec.TrashedData> rest = entry.spec().data().stream()
                .filter(data -> !data.id().equals(volume.id()))
                .toList();
        changes.write(builder -> builder.update(
                        volume.resource(),
                        volume.resource().meta().named(name).next(),
                        volume.spec().withTrashed(Optional.empty()))
                .update(entry, entry.spec().withData(rest)));
        if (rest.isEmpty() && entry.spec().isOf(GuestKinds.VOLUME)) {
            changes.write(
                    builder -> TrashRows.close(builder, changes.resources().require(CoreKinds.TRASH, entry.id())));
        }
    }
}
