package dev.covey.master.guests.trash;

import dev.covey.master.guests.instances.TrashedLaunch;
import dev.covey.master.guests.instances.TrashedRoots;
import dev.covey.master.guests.placement.InstanceMigration;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.model.Key;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;

/** Gives a container its image and files from before a new image or a migration. Its present files go to the trash. */
public record RootRestorer() implements TrashRestorer {
    @Override
    public boolean handles(TrashSpec entry) {
        return entry.cause() == TrashSpec.TrashCause.NEW_IMAGE
                || (entry.cause() == TrashSpec.TrashCause.MIGRATION && entry.isOf(GuestKinds.INSTANCE));
    }

    @Override
    public Key restore(TrashRestore restore) {
        restore.requireNoName();
        var saved = restore.subject(GuestKinds.WORKER_INSTANCE);
        TrashSpec.TrashedData root = restore.entry().spec().data().getFirst();
        var instance = restore.resources()
                .get(GuestKinds.WORKER_INSTANCE, saved.id())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_instance",
                        "These are files of a container that was deleted. Restore the container first."));
        TrashedRoots.requireNear(restore.resources(), instance, root);

        TrashedLaunch.putBack(restore);
        restore.write(builder -> {
            InstanceMigration.requireNone(restore.resources(), instance, builder);
            builder.update(
                    instance,
                    TrashedRoots.replace(
                            restore.context(),
                            builder,
                            instance,
                            instance.spec().withImage(saved.spec().image()),
                            root.id()));
        });
        restore.note("It gets its earlier image and files at its next start. Its present files then go to the trash.");
        return instance.key();
    }
}
