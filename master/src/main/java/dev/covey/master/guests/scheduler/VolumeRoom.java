package dev.covey.master.guests.scheduler;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.VolumeGrowth;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that workers have room for a volume. The default pool is never overcommitted. */
public final class VolumeRoom {

    private VolumeRoom() {}

    /**
     * Returns the volume with a size that a user has set. Refuses a smaller one than it has, or one that does not fit.
     * A growing volume takes any size that holds its data.
     */
    public static VolumeSpec grown(Resources resources, PlacedVolume volume, long bytes) {
        long size = volume.spec().withBytes(bytes).bytes();
        long least = leastBytes(resources, volume);
        FieldChecks.require(
                size >= least,
                "bytes",
                "must be at least %d MiB, %s."
                        .formatted(
                                Math.ceilDiv(least, 1 << 20),
                                volume.spec().fixedBytes().isPresent()
                                        ? "because a volume cannot shrink"
                                        : "for its data and its file system"));
        boolean changed =
                volume.spec().growth().isPresent() || size != volume.spec().bytes();
        VolumeSpec larger = volume.spec().withDiskOfAtLeast(size);
        VolumeSpec next = changed ? limited(resources, larger, size) : larger;
        long more = Math.max(0, size - volume.reservedBytes(resources.view()));
        Stream.concat(Stream.of(volume.location().node()), volume.replicaNode().stream())
                .forEach(node -> require(resources, next, node, more));
        return next;
    }

    /** Returns the smallest size that a volume can be given. */
    public static long leastBytes(Resources resources, PlacedVolume volume) {
        return volume.spec()
                .fixedBytes()
                .orElseGet(() -> Math.max(
                        VolumeSpec.MIN_FILE_SYSTEM_BYTES,
                        volume.usedBytes(resources.view()).orElse(0L)));
    }

    /** Records that a user has set a volume's size. Below feature level 3, every size is fixed. */
    public static VolumeSpec limited(Resources resources, VolumeSpec volume, long bytes) {
        return FeatureLevel.isKnownToReach(resources.view(), 3)
                ? volume.withGrowth(Optional.of(new VolumeGrowth(Optional.of(bytes))))
                : volume;
    }

    /** Refuses unless a worker has {@code bytes} unallocated for the volume. */
    public static void require(Resources resources, VolumeSpec volume, String node, long bytes) {
        if (node.isEmpty() || !volume.pool().isEmpty() || bytes == 0) {
            return;
        }
        long free = new WorkerInventory(resources, _ -> false).freeDiskBytes(node);
        if (bytes > free) {
            throw CommandPreconditions.conflict(
                    "no_room",
                    "Not enough disk space: %d MiB are needed on '%s', and %d MiB are unallocated."
                            .formatted(
                                    bytes >> 20,
                                    resources
                                            .get(CoreKinds.NODE, node)
                                            .map(Resource::name)
                                            .orElse(node),
                                    free >> 20));
        }
    }
}
