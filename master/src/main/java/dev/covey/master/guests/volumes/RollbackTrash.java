package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.master.platform.trash.TrashBin;
import dev.covey.master.platform.trash.TrashRestore;
import dev.covey.master.platform.trash.TrashRestorer;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The trash's part in a rollback. The data that a rollback replaces stays as a hidden snapshot. Restoring that is
 * another rollback, and a worker deletes it once its entry is gone.
 */
public final class RollbackTrash implements TrashRestorer, RecurringOperation {
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(10);

    /** Returns the command that records a snapshot, which a worker has just taken of these volumes, as an entry. */
    static Command keep(List<PlacedVolume> volumes, String snapshot, VolumeAction.Parameters asked) {
        return new KindCommand(GuestKinds.VOLUME, "roll-back", context -> {
            Resources resources = context.resources();
            Resource<?, ?> subject = asked.instance().isPresent()
                    ? resources.require(GuestKinds.INSTANCE, asked.instance().get())
                    : resources.require(GuestKinds.VOLUME, asked.volume());
            TransactionBuilder builder = context.newTransaction();
            TrashBin bin = TrashBin.of(context, builder, subject, TrashSpec.TrashCause.ROLLBACK);
            for (PlacedVolume before : volumes) {
                PlacedVolume volume = PlacedVolume.find(resources, before.id());
                if (!volume.location().copy().equals(before.location().copy())) {
                    throw CommandPreconditions.conflict(
                            "volume_moved", "The volume moved to another worker meanwhile. Roll back again.");
                }
                var kept = new VolumeSpec.VolumeSnapshot(
                        snapshot,
                        "before-rollback-" + snapshot,
                        context.now(),
                        volume.spec().bytes(),
                        volume.location().failovers(),
                        Optional.of(bin.id()));
                builder.update(
                        volume.resource(),
                        volume.spec()
                                .withSnapshots(Stream.concat(volume.snapshots().stream(), Stream.of(kept))
                                        .toList()));
                bin.hold(TrashSpec.DataForm.SNAPSHOT, volume.id(), "");
            }
            bin.close();
            return CommandPlan.of(builder, subject.key(), "name " + subject.name());
        });
    }

    /** Returns the command that ends an entry whose data is in use again. */
    static Command close(String entry) {
        return new KindCommand(CoreKinds.TRASH, "delete", "trash.restore", context -> {
            TransactionBuilder builder = context.newTransaction();
            context.resources().get(CoreKinds.TRASH, entry).ifPresent(found -> TrashRows.close(builder, found));
            return CommandPlan.of(builder, new Key(CoreKinds.TRASH, entry), "");
        });
    }

    @Override
    public boolean handles(TrashSpec entry) {
        return entry.cause() == TrashSpec.TrashCause.ROLLBACK;
    }

    @Override
    public Key restore(TrashRestore restore) {
        restore.requireNoName();
        TrashSpec entry = restore.entry().spec();
        String snapshot = entry.data().stream()
                .flatMap(data -> restore.resources().get(GuestKinds.VOLUME, data.id()).stream())
                .filter(volume -> !volume.spec().inTrash())
                .flatMap(volume -> PlacedVolume.of(restore.resources(), volume).snapshots().stream())
                .filter(each -> each.trash().equals(Optional.of(restore.entry().id())))
                .findFirst()
                .orElseThrow(
                        () -> CommandPreconditions.conflict(
                                "no_snapshot",
                                "This data is a part of a volume that was deleted, or that has failed over. Restore that volume from the trash first."))
                .name();
        boolean ofInstance = entry.isOf(GuestKinds.INSTANCE);
        var asked = new VolumeAction.Parameters(
                ofInstance ? "" : entry.subjectId(),
                snapshot,
                Optional.of(entry.subjectId()).filter(_ -> ofInstance));
        restore.defer();
        return new Key(
                CoreKinds.OPERATION,
                restore.add(new StartVolumeAction(restore.context().ids().id(), VolumeAction.ROLL_BACK, asked)));
    }

    @Override
    public String name() {
        return "trashed-snapshots";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(
                Key.specPrefix(CoreKinds.TRASH),
                Key.specPrefix(GuestKinds.VOLUME),
                Key.statusPrefix(GuestKinds.VOLUME));
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        return resources.list(GuestKinds.VOLUME).stream()
                .filter(volume -> volume.status()
                        .filter(status -> status.state().isUsable())
                        .isPresent())
                .flatMap(volume -> PlacedVolume.of(resources, volume).snapshots().stream()
                        .filter(snapshot -> snapshot.trash()
                                .filter(entry -> !resources.exists(CoreKinds.TRASH, entry))
                                .isPresent())
                        .limit(1)
                        .flatMap(snapshot -> deletion(volume, snapshot, context).stream()))
                .min(Comparator.comparing(Run::at));
    }

    /** Returns nothing while an attempt is going on. */
    private static Optional<Run> deletion(
            Resource<VolumeSpec, VolumeStatus> volume, VolumeSpec.VolumeSnapshot snapshot, ReconcileContext context) {
        var due = new DueOperation(
                VolumeAction.DELETE_SNAPSHOT.type(),
                volume.name(),
                new VolumeAction.Parameters(volume.id(), snapshot.name(), Optional.empty()));
        var attempts = context.untrackedResources().list(CoreKinds.OPERATION).stream()
                .filter(each -> each.spec().type().equals(due.type())
                        && each.spec().parameters().equals(due.parameters()))
                .toList();
        Instant at = attempts.stream()
                .map(each -> each.meta().createdAt().plus(RETRY_INTERVAL))
                .max(Comparator.naturalOrder())
                .orElse(snapshot.at());
        return Optional.of(new Run(at, due, "%s %s %s".formatted(volume.id(), snapshot.id(), at)))
                .filter(_ -> attempts.stream()
                        .allMatch(each -> each.status()
                                .filter(status -> status.state().ended())
                                .isPresent()));
    }
}
