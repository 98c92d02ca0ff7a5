package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.health.DiskSpace;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.ProblemException;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the pools that hold volumes of this worker, and warns when one is nearly full. One thread steps it. */
public record PoolMonitor(DesiredState desired, VolumeStore store, StatusReporter report) implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(PoolMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int WARNING_PERCENT = 90;

    /** Each new figure is a write to the cluster's database, so a change below this share of the pool is ignored. */
    private static final int PRECISION = 1000;

    @Override
    public Duration step(long now) {
        List<PoolItem> pools =
                desired.withPrefixes(VolumeReconciler.PREFIX, VolumeReconciler.REPLICA_PREFIX).items().values().stream()
                        .map(item -> item.getVolume().getPool())
                        .distinct()
                        .toList();
        Map<PoolItem, DiskSpace> spaces = store.space().pools();
        spaces.keySet().retainAll(pools);
        for (PoolItem pool : pools) {
            try {
                spaces.merge(pool, store.backend(pool).space(), (old, next) -> differ(old, next) ? next : old);
            } catch (IOException | ProblemException e) {
                LOG.debug("cannot measure the pool {}", pool.getSource(), e);
                spaces.remove(pool);
            }
        }
        // The default pool is in the data directory, which the host's monitor watches.
        report.warnings(
                "pools",
                spaces.entrySet().stream()
                        .filter(each -> !each.getKey().getId().isEmpty()
                                && each.getValue().usedPercent() >= WARNING_PERCENT)
                        .map(each ->
                                "The pool %s is over %d%% full. When it is full, virtual machines pause and containers cannot write."
                                        .formatted(each.getKey().getSource(), WARNING_PERCENT))
                        .sorted()
                        .toList());
        return INTERVAL;
    }

    /** Near the reserve, the masters need exact figures to decide how much of the trash to empty. */
    private static boolean differ(DiskSpace old, DiskSpace next) {
        long reserve = DiskReserve.bytes(next.totalBytes());
        long step = Math.min(old.freeBytes(), next.freeBytes()) < 2 * reserve
                ? reserve / 16
                : next.totalBytes() / PRECISION;
        return Math.abs(old.freeBytes() - next.freeBytes()) >= step;
    }
}
