package dev.covey.master.guests.instances.status;

import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.DisplayNames;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;

/** Puts the files that a single container has left on the source of its migration into the trash. */
final class MigratedRoots {
    private MigratedRoots() {}

    /** Adds the entry. A service's files are scratch, and a worker of release 0.2.0 would not keep any. */
    static void keep(
            ReconcileContext context,
            TransactionBuilder builder,
            Resource<WorkerInstanceSpec, InstanceStatus> instance,
            InstanceMigration migration) {
        Resources resources = context.untrackedResources();
        if (instance.spec().owner().isPresent()
                || instance.spec().options().machine().isPresent()
                || !resources.exists(CoreKinds.NODE, migration.source())
                || !FeatureLevel.isKnownToReach(resources.view(), 3)) {
            return;
        }
        String id = context.id("before-migration " + instance.id());
        String name = "%s-before-migration-%s"
                .formatted(DisplayNames.prefix(instance.name(), 36), id.substring(id.length() - 8));
        var bin = new TrashBin(
                resources.view(),
                builder,
                ResourceMeta.first(id, name, context.time()),
                instance,
                TrashSpec.TrashCause.MIGRATION,
                "");
        bin.copy(instance.key().specRow());
        bin.copy(new Key(GuestKinds.IMAGE, instance.spec().image()).specRow());
        bin.hold(TrashSpec.DataForm.ROOT, id, migration.source());
        bin.close();
    }
}
