package dev.covey.master.guests.placement;

import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.VolumeSpace;
import dev.covey.model.guests.storage.VolumeSpace.FillLevel;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;

/**
 * Judges how full a volume is, from the reports of its workers and its last status. A level ends well below where it
 * begins, so that a volume that stays near a threshold has one condition.
 */
public record VolumeFullness(Resources resources, PlacedVolume volume) {
    private static final int WARNING_PERCENT = 85;
    private static final int RECOVERY_PERCENT = 80;

    /** PostgreSQL stops when it cannot write a log file of 16 MiB, and deletes what it has written of that. */
    private static final long FULL_BYTES = 24L << 20;

    private static final long NO_LONGER_FULL_BYTES = 64L << 20;

    /** Returns what the failure of an instance says about its full volumes; empty if it has none. */
    public static String note(Resources resources, String instance) {
        return resources.get(GuestKinds.WORKER_INSTANCE, instance).stream()
                .flatMap(found -> PlacedVolume.attachedTo(resources, found.spec()).stream())
                .map(volume -> new VolumeFullness(resources, volume))
                .filter(each -> each.space().filter(VolumeSpace::isFull).isPresent())
                .map(each -> " Its volume '%s' is full. %s".formatted(each.volume.name(), each.remedy()))
                .findFirst()
                .orElse("");
    }

    /** Returns the space for the next status. */
    Optional<VolumeSpace> space() {
        return usage().map(this::space).or(volume::space);
    }

    private Optional<ObservedVolume.Usage> usage() {
        return volume.report(resources.view()).flatMap(ObservedVolume::usage);
    }

    private VolumeSpace space(ObservedVolume.Usage usage) {
        long max = volume.spec()
                .fixedBytes()
                .orElseGet(() -> Math.min(ownMax(), replicaMax().orElse(Long.MAX_VALUE)));
        // A file system keeps a part of its size for itself.
        long room = usage.freeBytes().filter(_ -> !volume.spec().grows()).orElse(Math.max(0, max - usage.usedBytes()));
        FillLevel level = volume.spec().inTrash()
                ? FillLevel.HAS_ROOM
                : level(usage, 100 * usage.usedBytes() / Math.max(1, usage.usedBytes() + room));
        String why = switch (level) {
            case HAS_ROOM -> "";
            case NEARLY_FULL -> "It is nearly full. " + remedy();
            case FULL -> "It is full. " + remedy();
        };
        return new VolumeSpace(usage.usedBytes(), max, level, why, replicaMax());
    }

    /**
     * Only a file system's own figure shows that it is full. A virtual machine may have room in what it has written.
     */
    private FillLevel level(ObservedVolume.Usage usage, long percent) {
        FillLevel before = before();
        boolean nearly = percent >= (before == FillLevel.HAS_ROOM ? WARNING_PERCENT : RECOVERY_PERCENT);
        boolean full = usage.freeBytes()
                .map(free -> free < (before == FillLevel.FULL ? NO_LONGER_FULL_BYTES : FULL_BYTES))
                .orElse(before == FillLevel.FULL && nearly);
        if (full) {
            return FillLevel.FULL;
        }
        return nearly ? FillLevel.NEARLY_FULL : FillLevel.HAS_ROOM;
    }

    private FillLevel before() {
        return volume.space().map(VolumeSpace::level).orElse(FillLevel.HAS_ROOM);
    }

    private long ownMax() {
        return usage().flatMap(ObservedVolume.Usage::maxBytes)
                .orElse(volume.spec().bytes());
    }

    /** A report has no figures while the replica's worker restarts, or applies a new size. */
    private Optional<Long> replicaMax() {
        return volume.replicaReport(resources.view())
                .filter(_ -> volume.spec().grows())
                .flatMap(report -> report.usage()
                        .flatMap(ObservedVolume.Usage::maxBytes)
                        .or(() -> volume.space().flatMap(VolumeSpace::replicaMaxBytes)));
    }

    String remedy() {
        String name = ShellWords.lastArgument(volume.name());
        if (!volume.spec().grows()) {
            boolean canGrow = FeatureLevel.isKnownToReach(resources.view(), 3) && !volume.isDiskOfMachine(resources);
            return "Give it a larger size ('covey volume update --size SIZE %s').%s"
                    .formatted(name, canGrow ? " With the size 'auto', it grows by itself." : "");
        }
        if (replicaMax().filter(max -> max < ownMax()).isPresent()) {
            return "Its replica's pool lacks room. Free space on worker '%s', or replicate it to another ('covey volume update --replicate-to NODE %s')."
                    .formatted(nodeName(volume.replicaNode().orElseThrow()), name);
        }
        return "Its pool lacks room. Free space on worker '%s', or enlarge its disk."
                .formatted(nodeName(volume.location().node()));
    }

    private String nodeName(String id) {
        return resources.get(CoreKinds.NODE, id).map(Resource::name).orElse("");
    }
}
