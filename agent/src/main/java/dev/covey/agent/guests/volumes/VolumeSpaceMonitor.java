package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.host.MountedXfs;
import dev.covey.model.ProblemException;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.PoolItem;
import dev.covey.wire.v1.VolumeItem;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures this worker's volumes and replicas, and limits what containers can write to those whose disks are larger
 * than what they may take. A growing volume may take what its pool has above the {@link DiskReserve}. That needs no
 * master. A limit is a total, so it also holds between two steps and while the agent is down; only several volumes that
 * fill at once can together take more. One thread steps it.
 */
public final class VolumeSpaceMonitor implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeSpaceMonitor.class);
    private static final Duration IDLE = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration WHILE_FILLING = Duration.ofMillis(250);

    /** A pool that loses this much in one step is filling. */
    private static final long FILLING_BYTES = 8L << 20;

    /** LVM and ZFS are measured by running programs. */
    private static final Duration PROGRAM_INTERVAL = Duration.ofSeconds(30);

    /** The kernel has written its cache to the pool after this time. */
    private static final Duration WRITEBACK = Duration.ofMinutes(1);

    private final DesiredState desired;
    private final VolumeStore store;
    private final ContainerMountFinder finder = new ContainerMountFinder();
    private final Map<PoolItem, PoolSample> pools = new HashMap<>();
    private final Map<String, Filling> fillings = new HashMap<>();

    /**
     * A pool and its copies at one moment.
     *
     * @param roomBytes what it has above its reserve; negative if it has entered that
     * @param usedBytes by copy
     */
    private record PoolSample(long at, long roomBytes, Map<String, Long> usedBytes) {}

    /**
     * How full a file system was when it was last open.
     *
     * @param writtenBytes how much of that is in the pool for certain
     * @param earlierBytes how full it was at the time {@code since}
     */
    private record Filling(MountedXfs.XfsSpace space, long writtenBytes, long earlierBytes, long since) {
        Filling followedBy(MountedXfs.XfsSpace next, long now) {
            long filled = next.filledBytes();
            return now - since < WRITEBACK.toNanos()
                    ? new Filling(next, Math.min(writtenBytes, filled), earlierBytes, since)
                    : new Filling(next, Math.min(earlierBytes, filled), filled, now);
        }
    }

    /** Creates a monitor that leaves its figures in the store. */
    public VolumeSpaceMonitor(DesiredState desired, VolumeStore store) {
        this.desired = desired;
        this.store = store;
    }

    @Override
    public Duration step(long now) {
        List<VolumeItem> volumes =
                desired.withPrefixes(VolumeReconciler.PREFIX, VolumeReconciler.REPLICA_PREFIX).items().values().stream()
                        .map(Item::getVolume)
                        .toList();
        Set<String> copies = volumes.stream().map(VolumeItem::getCopy).collect(Collectors.toSet());
        Stream.of(
                        fillings,
                        store.space().usage(),
                        store.space().limits(),
                        store.space().atMount())
                .forEach(each -> each.keySet().retainAll(copies));
        Map<PoolItem, List<VolumeItem>> byPool =
                volumes.stream().filter(store::isReady).collect(Collectors.groupingBy(VolumeItem::getPool));
        pools.keySet().retainAll(byPool.keySet());
        if (volumes.isEmpty()) {
            return IDLE;
        }
        finder.refresh();
        boolean filling = false;
        for (Map.Entry<PoolItem, List<VolumeItem>> each : byPool.entrySet()) {
            try {
                Optional<PoolSample> old = Optional.ofNullable(pools.get(each.getKey()));
                PoolSample pool = sample(each.getKey(), each.getValue(), now);
                each.getValue().forEach(volume -> measure(volume, pool, now));
                filling |= old.filter(before -> before.roomBytes() - pool.roomBytes() >= FILLING_BYTES)
                        .isPresent();
            } catch (IOException | ProblemException e) {
                LOG.debug("cannot measure the pool {}", each.getKey().getSource(), e);
            }
        }
        return filling ? WHILE_FILLING : INTERVAL;
    }

    private PoolSample sample(PoolItem pool, List<VolumeItem> volumes, long now) throws IOException {
        VolumeBackend backend = store.backend(pool);
        PoolSample old = pools.get(pool);
        if (old != null
                && !(backend instanceof DirectoryBackend)
                && now - old.at() < PROGRAM_INTERVAL.toNanos()
                && volumes.stream().allMatch(volume -> old.usedBytes().containsKey(volume.getCopy()))) {
            return old;
        }
        // In this order, a write in between lowers a limit instead of raising it.
        Map<String, Long> used = new HashMap<>();
        for (VolumeItem volume : volumes) {
            try {
                used.put(volume.getCopy(), backend.usedBytes(volume.getCopy()));
            } catch (IOException e) {
                LOG.debug("cannot measure volume {}", volume.getName(), e);
            }
        }
        DiskSpace space = backend.space();
        var sample = new PoolSample(now, space.freeBytes() - DiskReserve.bytes(space.totalBytes()), used);
        pools.put(pool, sample);
        return sample;
    }

    private void measure(VolumeItem volume, PoolSample pool, long now) {
        String copy = volume.getCopy();
        Long used = pool.usedBytes().get(copy);
        if (used == null) {
            return;
        }
        Filling old = fillings.getOrDefault(copy, new Filling(new MountedXfs.XfsSpace(0, 0), 0, 0, now));
        // A pool that compresses holds more of a file system than its files take.
        Optional<Long> max = Optional.of(Math.max(0, Math.max(used, old.writtenBytes()) + pool.roomBytes()))
                .filter(_ -> volume.getGrows());
        long limit = Math.min(max.orElse(Long.MAX_VALUE), assignedLimit(volume));
        store.space().limits().put(copy, limit);
        limitAndMeasure(volume, limit).ifPresent(space -> fillings.put(copy, old.followedBy(space, now)));
        Optional<Filling> filling = Optional.ofNullable(fillings.get(copy));
        CopyUsage usage = new CopyUsage(
                Math.max(used, filling.map(each -> each.space().filledBytes()).orElse(0L)),
                filling.map(each -> each.space().freeBytes(volume.getSize(), limit)),
                max);
        store.space().usage().merge(copy, usage, CopyUsage::followedBy);
    }

    /** Returns how far the masters let a volume be filled. */
    static long assignedLimit(VolumeItem volume) {
        return volume.getLimit() > 0 ? volume.getLimit() : VolumeSpec.MAX_BYTES;
    }

    private Optional<MountedXfs.XfsSpace> limitAndMeasure(VolumeItem volume, long limit) {
        try {
            Optional<MountedXfs> open = finder.open(store.path(volume));
            if (open.isEmpty()) {
                return Optional.ofNullable(store.space().atMount().remove(volume.getCopy()));
            }
            try (MountedXfs files = open.get()) {
                store.space().atMount().remove(volume.getCopy());
                files.limit(limit);
                return files.space();
            }
        } catch (IOException e) {
            LOG.debug("cannot limit or measure the file system of volume {}", volume.getName(), e);
            return Optional.empty();
        }
    }
}
