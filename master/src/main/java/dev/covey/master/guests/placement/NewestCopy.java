package dev.covey.master.guests.placement;

import dev.covey.master.guests.placement.ObservedCopies.CopyRole;
import dev.covey.master.guests.placement.ObservedCopies.ObservedCopy;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.TrashSpec;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.guests.storage.VolumeStatus;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the newest copy of a volume after the cluster was restored. The volume may have failed over or migrated since
 * the backup, so its stored location counts only once the workers' own records confirm it.
 *
 * <p>Data leaves a primary copy only through its replica or through a migration, and the primary copy's record names
 * the workers that received the data. If none of those workers has more than a replica, the primary copy is the newest.
 * Otherwise all workers must have reported.
 */
public final class NewestCopy {

    /** A hostile worker must not make the cluster create any number of volumes. */
    private static final int MAX_KEPT = 4;

    /** More moves than a volume makes between a backup and its restore, so that no unseen copy has as many. */
    private static final int LEAD = 1_000;

    private final Resources resources;
    private final PlacedVolume volume;
    private final Map<String, List<ObservedCopy>> reports;

    /** The result of the search. */
    public sealed interface CopyVerdict {}

    /**
     * The volume continues from a copy.
     *
     * @param bytes the size of that copy, which may have grown since the backup
     * @param kept other copies that have writes of their own, and therefore become volumes
     */
    public record UseCopy(VolumeStatus.Location location, long bytes, List<VolumeSpec.Origin> kept)
            implements CopyVerdict {}

    /**
     * No instance may start on the volume yet.
     *
     * @param blocked whether an administrator must act; otherwise workers are about to report
     */
    public record AwaitCopy(String why, boolean blocked) implements CopyVerdict {}

    /** Reads what the workers have reported about a volume that {@link PlacedVolume#isUnverified is unverified}. */
    public NewestCopy(Resources resources, PlacedVolume volume) {
        this.resources = resources;
        this.volume = volume;
        this.reports = ObservedCopies.of(resources.view(), volume.id());
    }

    /** Returns whether a worker has reported a copy that an instance could start on. */
    public boolean isOn(String node) {
        return newestOn(node).isPresent();
    }

    /** Lists the reported copies for people, newest first. */
    public String describeCopies() {
        String all = copies().sorted(ObservedCopy.BY_AGE.reversed())
                .limit(MAX_KEPT)
                .map(this::describe)
                .collect(Collectors.joining("; "));
        return all.isEmpty() ? "No worker has reported a copy." : "Its copies, newest first: %s.".formatted(all);
    }

    /** Returns whether its disk is lost and no worker can have another copy, so that only a backup has its data. */
    public boolean isLost() {
        return LostServers.hadDiskOf(resources, volume)
                && newest().isEmpty()
                && LostServers.of(resources.view())
                        .orElseThrow()
                        .survivors(resources)
                        .allMatch(reports::containsKey);
    }

    /** Plans that a {@link #isLost lost} volume takes over the disk of another, which a backup has filled. */
    public void continueFrom(PlacedVolume filled, CommandContext context, TransactionBuilder builder) {
        VolumeStatus.Location old = volume.location();
        if (LostServers.of(resources.view()).orElseThrow().mayReturn(resources, old.node())) {
            var _ = TrashedVolumes.keepCopy(
                    resources,
                    builder,
                    volume,
                    new VolumeSpec.Origin(old.node(), "", old.copy()),
                    TrashSpec.TrashCause.CLUSTER_RESTORE,
                    ResourceMeta.first(context.ids().id(), volume.name(), context.now()));
        }
        VolumeStatus.Location disk = filled.location();
        var next = new VolumeStatus.Location(
                disk.node(),
                disk.copy(),
                disk.provisioned(),
                false,
                disk.node().equals(old.node()) ? old.previousNode() : old.node(),
                LEAD + old.failovers(),
                LEAD + old.moves(),
                disk.incarnation());

        builder.delete(filled.resource())
                .update(
                        volume.resource(),
                        volume.spec()
                                .withDiskOfAtLeast(filled.spec().bytes())
                                .withPool(filled.spec().pool()))
                .status(volume.resource().key(), VolumeStatus.pendingAt(next, volume.space()));
    }

    /** Decides which copy to use, or what to wait for. */
    public CopyVerdict verdict() {
        if (isLost()) {
            return new AwaitCopy(
                    "Volume '%s' was lost with its server, and comes back from its backup. See 'covey operations'."
                            .formatted(volume.name()),
                    false);
        }
        Optional<ObservedCopy> chosen =
                VolumeDecision.of(resources.view(), volume.id()).flatMap(decision -> newestOn(decision.node()));

        Optional<ObservedCopy> newest = newest().filter(this::isCurrent);
        List<String> missing = witnesses(newest)
                .filter(node -> !reports.containsKey(node))
                .distinct()
                .toList();
        if (chosen.isPresent()) {
            return use(chosen.get(), missing.isEmpty() && chosen.equals(newest));
        }
        if (missing.stream().anyMatch(node -> !isGone(resources, node))) {
            return new AwaitCopy(
                    "The cluster was restored, and waits for its workers to report their copies of volume '%s'."
                            .formatted(volume.name()),
                    false);
        }
        if (!missing.isEmpty()) {
            return blocked(
                    "worker '%s' may have a newer copy and does not respond".formatted(name(missing.getFirst())));
        }
        if (newest().isEmpty()) {
            // The worker has no record, so it says itself whether the data is there.
            return new UseCopy(
                    at(
                                    volume.location().node(),
                                    volume.location().copy(),
                                    volume.location().failovers(),
                                    volume.location().moves())
                            .withReplicaCopy(volume.location().replicaCopy()),
                    0,
                    List.of());
        }
        if (newest.isEmpty()) {
            return blocked("no worker has its newest copy");
        }
        // Any other worker could claim a copy in order to be given the instance and its secrets.
        boolean expected = volume.involves(newest.get().node());
        return expected ? use(newest.get(), true) : blocked("it has moved since the backup");
    }

    private boolean isCurrent(ObservedCopy copy) {
        return copy.role() == CopyRole.PRIMARY
                && copy.moves() >= volume.location().moves();
    }

    /** Returns the workers that must have reported before anything can be decided. */
    private Stream<String> witnesses(Optional<ObservedCopy> newest) {
        List<String> successors = newest.map(ObservedCopy::successors).orElse(List.of());
        boolean contained = newest.isPresent()
                && successors.stream()
                        .allMatch(node -> !reports.containsKey(node)
                                || reports.get(node).stream()
                                        .anyMatch(copy -> copy.role() == CopyRole.REPLICA
                                                && copy.moves() <= newest.get().moves()));
        Stream<String> others = resources.complete().list(CoreKinds.NODE).stream()
                .filter(node -> !contained && node.spec().serves(NodePurpose.INSTANCES))
                .map(Resource::id);
        return Stream.concat(successors.stream(), others);
    }

    /** Returns whether a worker is lost or removed, so that it cannot report which data it has. */
    public static boolean isGone(Resources resources, String node) {
        return resources
                .get(CoreKinds.NODE, node)
                .flatMap(Resource::status)
                .filter(NodeStatus::hasCurrentReports)
                .isEmpty();
    }

    private AwaitCopy blocked(String reason) {
        String worker = newest().map(copy -> name(copy.node())).orElse("WORKER");
        return new AwaitCopy(
                "The cluster was restored, and cannot use volume '%s' because %s. %s To choose one, run 'covey volume recover %s --from %s'."
                        .formatted(
                                volume.name(),
                                reason,
                                describeCopies(),
                                ShellWords.quote(volume.name()),
                                ShellWords.quote(worker)),
                true);
    }

    /** {@code continues} tells whether the copy is known to be the newest. */
    private UseCopy use(ObservedCopy chosen, boolean continues) {
        // Any other copy counts as the newest from now on, and its replica gets a name that no worker has used.
        int failovers = continues
                ? chosen.failovers()
                : LEAD + highest(ObservedCopy::failovers, volume.location().failovers());
        int moves = continues
                ? chosen.moves()
                : LEAD + highest(ObservedCopy::moves, volume.location().moves());
        VolumeSpec.Origin stored = new VolumeSpec.Origin(
                volume.location().node(), "", volume.location().copy());
        boolean storedExists = !reports.containsKey(stored.node())
                || copies().filter(copy -> copy.role() != CopyRole.REPLICA)
                        .map(NewestCopy::origin)
                        .anyMatch(stored::equals);
        List<VolumeSpec.Origin> kept = Stream.concat(
                        Stream.of(stored).filter(_ -> storedExists),
                        copies().filter(copy -> copy.role() == CopyRole.PRIMARY).map(NewestCopy::origin))
                .filter(other -> !other.equals(origin(chosen)) && !belongsToAnotherVolume(other))
                .distinct()
                .limit(MAX_KEPT)
                .toList();
        VolumeStatus.Location location = at(chosen.node(), chosen.name(), failovers, moves);
        return new UseCopy(location.withReplicaCopy(replicaCopy(volume.at(location), kept)), chosen.bytes(), kept);
    }

    /**
     * A migration may have swapped the roles of two copies. The replica keeps its data where its worker has reported
     * it, and never gets the name of a copy that has writes of its own.
     */
    private Optional<String> replicaCopy(PlacedVolume next, List<VolumeSpec.Origin> kept) {
        String derived = next.replicaCopy();
        boolean taken = derived.equals(next.location().copy())
                || kept.stream().anyMatch(other -> other.copy().equals(derived));
        return reports.getOrDefault(next.replicaNode().orElse(""), List.of()).stream()
                .filter(copy -> copy.role() == CopyRole.REPLICA
                        && copy.failovers() == next.location().failovers())
                .map(ObservedCopy::name)
                .filter(List.of(volume.location().copy(), volume.replicaCopy())::contains)
                .findFirst()
                .or(() -> Optional.of(volume.id() + "-n" + next.location().moves())
                        .filter(_ -> taken))
                .filter(name -> !name.equals(derived));
    }

    private boolean belongsToAnotherVolume(VolumeSpec.Origin copy) {
        return resources.list(GuestKinds.VOLUME).stream()
                .filter(other -> !other.id().equals(volume.id()))
                .map(other -> PlacedVolume.of(resources, other).location())
                .anyMatch(location ->
                        location.node().equals(copy.node()) && location.copy().equals(copy.copy()));
    }

    private VolumeStatus.Location at(String node, String copy, int failovers, int moves) {
        VolumeStatus.Location old = volume.location();
        String previous = node.equals(old.node()) ? old.previousNode() : old.node();
        return new VolumeStatus.Location(
                node,
                copy,
                true,
                false,
                previous,
                failovers,
                moves,
                resources.view().incarnation());
    }

    private static VolumeSpec.Origin origin(ObservedCopy copy) {
        return new VolumeSpec.Origin(copy.node(), "", copy.name());
    }

    private int highest(ToIntFunction<ObservedCopy> count, int stored) {
        return reports.values().stream().flatMap(List::stream).mapToInt(count).reduce(stored, Math::max);
    }

    private Stream<ObservedCopy> copies() {
        return reports.values().stream().flatMap(List::stream).filter(ObservedCopy::hasData);
    }

    private Optional<ObservedCopy> newest() {
        return copies().max(ObservedCopy.BY_AGE);
    }

    private Optional<ObservedCopy> newestOn(String node) {
        return copies().filter(copy -> copy.node().equals(node)).max(ObservedCopy.BY_AGE);
    }

    private String describe(ObservedCopy copy) {
        String role = switch (copy.role()) {
            case PRIMARY -> "a primary copy";
            case SUPERSEDED -> "the copy from before a failover";
            case REPLICA -> "a replica";
        };
        return "%s on '%s'%s"
                .formatted(
                        role,
                        name(copy.node()),
                        copy.dataFrom()
                                .map(time -> " with data of " + time.truncatedTo(ChronoUnit.SECONDS))
                                .orElse(""));
    }

    private String name(String node) {
        return resources.get(CoreKinds.NODE, node).map(Resource::name).orElse(node);
    }
}
