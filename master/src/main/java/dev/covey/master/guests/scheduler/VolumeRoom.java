package dev.covey.master.guests.scheduler;

import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.resource.Resources;
import java.util.stream.Stream;

/** Checks that workers have room for a volume. The default pool is never overcommitted. */
public final class VolumeRoom {

    private VolumeRoom() {}

    /** Returns the volume at a larger size; refuses a smaller one, or one that does not fit. */
    public static VolumeSpec grown(Resources resources, PlacedVolume volume, long bytes) {
        VolumeSpec next = volume.spec().withBytes(bytes);
        long more = next.bytes() - volume.spec().bytes();
        FieldChecks.require(
                more >= 0,
                "bytes",
                "must be at least %d MiB, because a volume cannot shrink."
                        .formatted(volume.spec().bytes() >> 20));
        Stream.concat(Stream.of(volume.location().node()), volume.replicaNode().stream())
                .forEach(node -> require(resources, next, node, more));
        return next;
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
