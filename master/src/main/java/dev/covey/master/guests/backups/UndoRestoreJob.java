package dev.covey.master.guests.backups;

import dev.covey.master.guests.instances.TrashedRoots;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.StoredAt;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/** Gives an instance or a volume the data back that a restore in place has replaced. */
public record UndoRestoreJob(BackupServices services) implements OperationJob {
    private static final String TYPE = "restore-undo";

    /** The entry of the trash is given by its id, and the subject by its key. */
    @StoredAt("parameters/restore-undo")
    record Parameters(String entry, String subject) {}

    /** Returns what starts it for the entries of one kind. */
    public static TrashRestorer restorer(Kind kind) {
        return new ReplacedDataRestorer(kind, (restore, subject) -> {
            InPlaceEndpoints.requireIdle(restore.resources(), subject);
            var parameters = new Parameters(restore.entry().id(), subject.key().toString());
            return new StartOperation(restore.context().ids().id(), TYPE, subject.name(), parameters);
        });
    }

    /** Returns whether an operation of this type replaces the data of an instance or a volume. */
    static boolean replacesData(String type) {
        return List.of(TYPE, InstanceInPlaceJob.TYPE, VolumeRestoreJob.TYPE).contains(type);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return List.of(InstanceInPlaceJob.REPLACE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        job.stage(InstanceInPlaceJob.REPLACE);
        Parameters asked = job.parameters(Parameters.class);
        Key subject = KindCatalog.parseKey(asked.subject()).orElseThrow();
        new DataReplacement(new BackupFill(job, services), subject, _ -> false)
                .undo(asked.entry(), (context, bin) -> returnFiles(context, bin, asked.entry()));
        return "the data from the trash";
    }

    private static void returnFiles(CommandContext context, TrashBin bin, String id) {
        Resources resources = context.resources();
        var entry = resources.require(CoreKinds.TRASH, id);
        entry.spec().dataIn(TrashSpec.DataForm.ROOT).forEach(root -> {
            var instance =
                    resources.require(GuestKinds.WORKER_INSTANCE, entry.spec().subjectId());
            TrashedRoots.requireNear(resources, instance, root);
            String image = TrashRows.saved(resources.view(), entry, GuestKinds.WORKER_INSTANCE)
                    .getFirst()
                    .spec()
                    .image();
            TrashedRoots.keep(bin, resources, instance);
            bin.builder()
                    .update(
                            instance,
                            instance.spec()
                                    .withImage(resources
                                            .require(GuestKinds.IMAGE, image)
                                            .id())
                                    .with(instance.spec().options().withRoot(root.id())));
        });
    }
}
