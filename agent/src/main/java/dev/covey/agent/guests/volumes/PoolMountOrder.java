package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.ServiceUnit;
import dev.covey.runtime.task.StepLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the pools mounted until a shutdown has stopped this worker's guests. One thread steps it. */
public final class PoolMountOrder implements StepLoop.Step {
    private static final Logger LOG = LoggerFactory.getLogger(PoolMountOrder.class);

    private final DesiredState desired;
    private final HostPrograms programs;
    private Set<Path> ordered = Set.of();

    /** Creates a step that should run after each change of the assignments. */
    public PoolMountOrder(DesiredState desired, HostPrograms programs) {
        this.desired = desired;
        this.programs = programs;
    }

    @Override
    public Duration step(long now) {
        Set<Path> directories =
                desired.withPrefixes(VolumeReconciler.PREFIX, VolumeReconciler.REPLICA_PREFIX).items().values().stream()
                        .map(item -> item.getVolume().getPool().getSource())
                        .filter(source -> source.startsWith("/"))
                        .map(Path::of)
                        .collect(Collectors.toSet());
        try {
            if (!ordered.containsAll(directories)) {
                ServiceUnit.orderAfterMounts(directories, programs);
                ordered = directories;
            }
        } catch (IOException e) {
            LOG.warn("cannot order the service after the mounts of its pools: {}", e.getMessage());
        }
        return Duration.ofMinutes(10);
    }
}
