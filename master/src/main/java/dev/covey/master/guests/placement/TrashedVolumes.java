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
import dev.covey.runtime.resource.Resources;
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

    /** Creates a volume that is in the trash from the start. */
    static void create(TrashBin bin, ResourceMeta meta, VolumeSpec spec) {
        bin.hold(TrashSpec.DataForm.VOLUME, meta.id(), "");
        bin.builder().create(meta.named(hiddenName(meta.name(), meta.id())), marked(spec, bin, meta.name()));
    }

    private static VolumeSpec marked(VolumeSpec spec, TrashBin bin, String name) {
        return spec.withTrashed(Optional.of(new VolumeSpec.Trashed(bin.id(), name)));
    }

    private static String hiddenName(String name, String id) {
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
