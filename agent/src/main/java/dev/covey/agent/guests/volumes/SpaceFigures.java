package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.MountedXfs;
import dev.covey.wire.v1.PoolItem;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The last measurements of this worker's pools and volumes. The maps are thread-safe.
 *
 * @param pools which the {@link PoolMonitor} alone changes
 * @param usage what the {@link VolumeSpaceMonitor} has left to report, by copy
 * @param limits how far that monitor lets containers fill each copy, in bytes
 * @param atMount what each copy held at a mount, for that monitor, which misses a container that ends at once
 */
record SpaceFigures(
        Map<PoolItem, DiskSpace> pools,
        Map<String, CopyUsage> usage,
        Map<String, Long> limits,
        Map<String, MountedXfs.XfsSpace> atMount) {
    SpaceFigures() {
        this(
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>(),
                new ConcurrentHashMap<>());
    }
}
