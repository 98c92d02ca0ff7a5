package dev.covey.master.guests.volumes;

import dev.covey.master.guests.placement.ObservedVolume;
import dev.covey.master.guests.placement.PlacedVolume;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How full a pool is on one worker that has volumes or replicas in it.
 *
 * @param pool Its name; empty for the worker's data directory.
 * @param usedBytes What its storage holds, including snapshots and other files.
 * @param totalBytes The size of its storage.
 * @param allocatedBytes The total size of these volumes and replicas, which take only what was written to them. One
 *     that grows by itself counts with its data and 256 MiB.
 * @param snapshots The number of snapshots of these volumes.
 */
public record PoolUsageView(
        String pool, String nodeName, long usedBytes, long totalBytes, long allocatedBytes, int snapshots) {
    /** Returns the figures that the workers have reported, in the order of the pools' and the workers' names. */
    static List<PoolUsageView> list(Resources resources) {
        Map<List<String>, PoolUsageView> all = new HashMap<>();
        for (var resource : resources.list(GuestKinds.VOLUME)) {
            PlacedVolume volume = PlacedVolume.of(resources, resource);
            Stream.concat(volume.report(resources.view()).stream(), volume.replicaReport(resources.view()).stream())
                    .flatMap(report -> of(resources, volume, report).stream())
                    .forEach(usage -> all.merge(List.of(usage.pool, usage.nodeName), usage, PoolUsageView::plus));
        }
        return all.values().stream()
                .sorted(Comparator.comparing(PoolUsageView::pool).thenComparing(PoolUsageView::nodeName))
                .toList();
    }

    private static Optional<PoolUsageView> of(Resources resources, PlacedVolume volume, ObservedVolume report) {
        String pool = resources
                .get(GuestKinds.POOL, volume.spec().pool())
                .map(Resource::name)
                .orElse("");
        int snapshots = report.node().equals(volume.location().node())
                ? volume.snapshots().size()
                : 0;
        return resources
                .get(CoreKinds.NODE, report.node())
                .flatMap(node -> report.pool()
                        .map(space -> new PoolUsageView(
                                pool,
                                node.name(),
                                space.usedBytes(),
                                space.totalBytes(),
                                volume.reservedBytes(resources.view()),
                                snapshots)));
    }

    private PoolUsageView plus(PoolUsageView other) {
        return new PoolUsageView(
                pool,
                nodeName,
                usedBytes,
                totalBytes,
                allocatedBytes + other.allocatedBytes,
                snapshots + other.snapshots);
    }
}
