package dev.covey.master.guests.volumes;

import dev.covey.master.cluster.workloads.WorkloadKind;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes how operations on a node, such as a drain, affect its volumes and replicas. */
@SuppressWarnings("ImmutableEnumChecker") // the outcomes are a record of strings
public enum VolumeWorkload implements WorkloadKind {
    LOCAL(
            "Volume",
            new WorkloadOutcomes(
                    "Stays in use.",
                    Shared.FOLLOWS,
                    Shared.FOLLOWS,
                    "Prevents the removal. On a compromised node, it is lost except for its replica.",
                    "Waits for the node, unless its singleton fails over to the replica.",
                    Shared.RESTORED)),
    SHARED(
            "Volume in a shared pool",
            new WorkloadOutcomes(
                    "Stays in use.",
                    Shared.FOLLOWS,
                    Shared.FOLLOWS,
                    "Stays in its pool, with all its data.",
                    "Fails over with its singleton, with all its data. Otherwise it waits for the node.",
                    "Stays in its pool.")),
    REPLICA(
            "Replica of volume",
            new WorkloadOutcomes(
                    "Is kept, and is updated again afterwards.",
                    "Is kept, and is updated again afterwards.",
                    "Stays current, but nothing fails over to it.",
                    "Is lost. Covey chooses a new worker for a protected instance. Any other volume is degraded until 'covey volume update VOLUME --replicate-to NODE' gives it a new replica.",
                    "The volume is degraded until the node returns or the volume has a new replica.",
                    Shared.RESTORED));

    /** The answers that several kinds share. */
    private static final class Shared {
        static final String FOLLOWS = "Moves with its instance, if that migrates. Otherwise it stays.";
        static final String RESTORED = "Is used only if it is the newest copy.";

        private Shared() {}
    }

    private final String title;
    private final WorkloadOutcomes outcomes;

    VolumeWorkload(String title, WorkloadOutcomes outcomes) {
        this.title = title;
        this.outcomes = outcomes;
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public WorkloadOutcomes outcomes() {
        return outcomes;
    }

    @Override
    public Stream<String> namesOn(Resources resources, String node) {
        return resources.list(GuestKinds.VOLUME).stream()
                .map(volume -> PlacedVolume.of(resources, volume))
                .filter(volume -> isOn(volume, node))
                .map(volume -> volume.spec()
                        .trashed()
                        .map(mark -> mark.name() + " (in the trash)")
                        .orElse(volume.name()));
    }

    private boolean isOn(PlacedVolume volume, String node) {
        return switch (this) {
            case LOCAL -> !volume.isShared() && volume.location().node().equals(node);
            case SHARED -> volume.isShared() && volume.location().node().equals(node);
            case REPLICA -> volume.replicaNode().equals(Optional.of(node));
        };
    }
}
