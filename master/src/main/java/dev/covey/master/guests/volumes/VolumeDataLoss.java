package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.FailoverCheck;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.guests.placement.VolumeDecision;
import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes that destroy the data of a volume or of a snapshot. */
public final class VolumeDataLoss {
    /** The rules, for the API's command runner. */
    public static final List<DataLossRule> RULES = List.of(
            new DataLossRule(GuestKinds.VOLUME, VolumeDataLoss::ofVolume),
            new DataLossRule(CoreKinds.NODE, VolumeDataLoss::ofNode),
            new DataLossRule(VolumeDecision.PREFIX, VolumeDataLoss::ofDecision),
            StartOperation.destroying(
                    VolumeAction.DELETE_SNAPSHOT.type(),
                    (operation, _) ->
                            "Snapshot '%s' of %s is deleted.".formatted(snapshot(operation), subject(operation))));

    private VolumeDataLoss() {}

    private static String subject(OperationSpec operation) {
        boolean ofInstance = OperationParameters.of(operation, VolumeAction.Parameters.class)
                .instance()
                .isPresent();
        return "%s '%s'".formatted(ofInstance ? "the volumes of instance" : "volume", operation.subject());
    }

    private static String snapshot(OperationSpec operation) {
        return OperationParameters.of(operation, VolumeAction.Parameters.class).snapshot();
    }

    private static Stream<String> ofVolume(String id, Resources before, Resources after) {
        return before.get(GuestKinds.VOLUME, id).stream()
                .flatMap(old -> loss(PlacedVolume.of(before, old), before, after).stream());
    }

    private static Stream<String> ofNode(String id, Resources before, Resources after) {
        if (exists(after, id)) {
            return Stream.empty();
        }
        return before.list(GuestKinds.VOLUME).stream()
                .flatMap(old -> loss(PlacedVolume.of(before, old), before, after).stream())
                .sorted();
    }

    /** The choice of a copy after a restore destroys nothing, because the other copies become volumes. */
    private static Stream<String> ofDecision(String id, Resources before, Resources after) {
        return before.get(GuestKinds.VOLUME, id).stream()
                .map(volume -> PlacedVolume.of(before, volume))
                .filter(volume -> !volume.isUnverified(before.view())
                        && after.view().get(VolumeDecision.PREFIX + id).isPresent())
                .flatMap(volume -> failoverLoss(volume, before).stream());
    }

    private static Optional<String> failoverLoss(PlacedVolume volume, Resources resources) {
        return replicatedAt(volume, resources)
                .map(at -> "Volume '%s' continues without its writes since %s. Only its lost worker has them."
                        .formatted(volume.name(), at.truncatedTo(ChronoUnit.SECONDS)));
    }

    /** Returns whether only the limit on data loss keeps the volume from failing over. */
    private static boolean isHeldByLimit(PlacedVolume volume, Resources resources) {
        return volume.resource()
                .status()
                .filter(status -> !status.state().isUsable())
                .flatMap(VolumeStatus::writesEnded)
                .flatMap(ended -> new FailoverCheck(resources, volume, ended).obstacle())
                .isPresent();
    }

    /** What a migration has left behind has no write that its successor lacks. */
    private static boolean hasMovedOn(PlacedVolume volume, Resources resources) {
        return volume.spec()
                .trashed()
                .flatMap(mark -> resources.get(CoreKinds.TRASH, mark.entry()))
                .filter(entry -> entry.spec().cause() == TrashSpec.TrashCause.MIGRATION)
                .isPresent();
    }

    private static Optional<String> loss(PlacedVolume old, Resources before, Resources after) {
        if (!old.spec().holdsData() || old.spec().deleting() || hasMovedOn(old, before)) {
            return Optional.empty();
        }
        Optional<PlacedVolume> next = after.get(GuestKinds.VOLUME, old.id())
                .filter(volume -> !volume.spec().deleting())
                .map(volume -> PlacedVolume.of(after, volume));
        if (next.isEmpty()) {
            return Optional.of(
                    "Volume '%s' is erased, because its copy or upload is unfinished.".formatted(old.name()));
        }
        String node = old.location().node();
        if (!old.isShared() && exists(before, node) && !exists(after, node)) {
            return Optional.of(replicatedAt(next.get(), after)
                    .map(at -> "Volume '%s' loses its snapshots, and all writes since its replica of %s."
                            .formatted(old.name(), at.truncatedTo(ChronoUnit.SECONDS)))
                    .orElse("Volume '%s is lost, because this worker has its only copy."
                            .formatted(old.spec()
                                    .trashed()
                                    .map(mark -> mark.name() + "' in the trash")
                                    .orElse(old.name() + "'"))));
        }
        if (isHeldByLimit(old, before)
                && !isHeldByLimit(next.get(), after)
                && replicatedAt(next.get(), after).isPresent()) {
            return failoverLoss(old, before);
        }
        boolean unusable = old.resource()
                .status()
                .filter(status -> !status.state().isUsable())
                .isPresent();
        return unusable
                        && replicatedAt(old, before).isPresent()
                        && replicatedAt(next.get(), after).isEmpty()
                ? Optional.of(
                        "Volume '%s' loses its replica, which is its only copy that can be used.".formatted(old.name()))
                : Optional.empty();
    }

    /** Returns when the replica's data was current; empty unless a worker of the cluster has a complete replica. */
    private static Optional<Instant> replicatedAt(PlacedVolume volume, Resources resources) {
        return volume.replica(resources.view())
                .filter(replica -> exists(resources, replica.node()))
                .flatMap(VolumeStatus.Replica::dataFrom);
    }

    private static boolean exists(Resources resources, String node) {
        return resources.get(CoreKinds.NODE, node).isPresent();
    }
}
