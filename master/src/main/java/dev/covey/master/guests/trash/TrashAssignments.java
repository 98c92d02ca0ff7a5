package dev.covey.master.guests.trash;

import dev.covey.master.platform.dispatch.AssignmentSource;
import dev.covey.master.platform.dispatch.PlacedItem;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.TrashedRootItem;
import java.util.List;

/** Tells workers which containers' files are in the trash, and parses their reports on those. */
public record TrashAssignments() implements AssignmentSource {
    @Override
    public Kind kind() {
        return CoreKinds.TRASH;
    }

    @Override
    public List<PlacedItem> build(Resources resources, String id) {
        return resources.get(CoreKinds.TRASH, id).stream()
                .flatMap(entry -> entry.spec()
                        .dataIn(TrashSpec.DataForm.ROOT)
                        .map(root -> new PlacedItem(
                                root.node(),
                                Item.newBuilder()
                                        .setKey(entry.key().toString())
                                        .setTrashedRoot(TrashedRootItem.newBuilder()
                                                .setInstance(entry.spec().subjectId())
                                                .setRoot(root.id())
                                                .setDeleted(entry.spec().cause() == TrashSpec.TrashCause.DELETED)
                                                .setMigrated(entry.spec().cause() == TrashSpec.TrashCause.MIGRATION)
                                                .setShutdownSeconds(
                                                        TrashRows.saved(
                                                                        resources.view(),
                                                                        entry,
                                                                        GuestKinds.WORKER_INSTANCE)
                                                                .stream()
                                                                .mapToInt(saved -> saved.spec()
                                                                        .options()
                                                                        .shutdownSeconds())
                                                                .max()
                                                                .orElse(0)))
                                        .build())))
                .toList();
    }

    @Override
    public List<ReportRows> reportRows() {
        return List.of(new ReportRows(
                "trash/",
                ObservedRoot.PREFIX,
                (node, reported) -> new ObservedRoot(
                        node, Math.clamp(reported.getUsedBytes(), 0, VolumeSpec.MAX_BYTES), reported.getDiskFull())));
    }
}
