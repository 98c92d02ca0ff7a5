package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.model.ProblemException;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.PoolItem;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns when a pool that holds volumes of this worker is nearly full. One thread steps it. */
public record PoolMonitor(DesiredState desired, VolumeStore store, StatusReporter report) implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(PoolMonitor.class);
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int WARNING_PERCENT = 90;

    @Override
    public Duration step(long now) {
        // The default pool is in the data directory, which the host's monitor watches.
        report.warnings(
                "pools",
                desired.withPrefixes(VolumeReconciler.PREFIX, VolumeReconciler.REPLICA_PREFIX).items().values().stream()
                        .map(item -> item.getVolume().getPool())
                        .filter(pool -> !pool.getId().isEmpty())
                        .distinct()
                        .filter(this::isNearlyFull)
                        .map(pool ->
                                "The pool %s is over %d%% full. When it is full, virtual machines pause and containers cannot write."
                                        .formatted(pool.getSource(), WARNING_PERCENT))
                        .toList());
        return INTERVAL;
    }

    private boolean isNearlyFull(PoolItem pool) {
        try {
            return store.backend(pool).usedPercent() >= WARNING_PERCENT;
        } catch (IOException | ProblemException e) {
            LOG.debug("cannot measure the pool {}", pool.getSource(), e);
            return false;
        }
    }
}
