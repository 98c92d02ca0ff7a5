package dev.covey.master.guests.backups;

import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import java.util.List;
import java.util.function.BiFunction;

/**
 * Undoes a restore in place: an operation gives the subject its earlier data back, and puts the present data into the
 * trash. Under another name, the volumes return beside the present ones instead.
 *
 * @param operation returns the command that starts that operation
 */
public record ReplacedDataRestorer(Kind kind, BiFunction<TrashRestore, Resource<?, ?>, Command> operation)
        implements TrashRestorer {
    @Override
    public boolean handles(TrashSpec entry) {
        return entry.cause() == TrashSpec.TrashCause.BACKUP_RESTORE && entry.isOf(kind);
    }

    @Override
    public Key restore(TrashRestore restore) {
        TrashSpec entry = restore.entry().spec();
        List<TrashSpec.TrashedData> volumes =
                entry.dataIn(TrashSpec.DataForm.VOLUME).toList();
        if (restore.hasName() && !volumes.isEmpty()) {
            return beside(restore, volumes);
        }
        restore.requireNoName();
        Resource<?, ?> subject = restore.resources()
                .get(new Key(kind, entry.subjectId()))
                .filter(found -> !found.spec().inTrash())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_subject",
                        "This is data of a deleted %s. Restore that first, or give the data a name of its own."
                                .formatted(entry.sort())));
        TrashedLaunch.putBack(restore);
        restore.defer();
        return new Key(CoreKinds.OPERATION, restore.add(operation.apply(restore, subject)));
    }

    private static Key beside(TrashRestore restore, List<TrashSpec.TrashedData> volumes) {
        String name = restore.subjectName(GuestKinds.VOLUME);
        if (volumes.size() < restore.entry().spec().data().size()) {
            restore.defer();
            restore.note("The container's own files stay in the trash.");
        }
        for (TrashSpec.TrashedData data : volumes) {
            PlacedVolume volume = PlacedVolume.find(restore.resources(), data.id());
            String free = restore.freeName(GuestKinds.VOLUME, name);
            restore.note("The earlier data of '%s' is volume '%s'."
                    .formatted(volume.spec().trashed().orElseThrow().name(), free));
            TrashedVolumes.takeOut(restore, volume, free);
        }
        return new Key(GuestKinds.VOLUME, volumes.getFirst().id());
    }
}
