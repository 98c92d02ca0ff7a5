package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops instances that exceed the disk size of their flavor, where the kernel cannot enforce it, as with Docker. It
 * measures their usage periodically. One thread steps it; the other methods are for the thread of the
 * {@link InstanceReconciler}.
 */
public final class DiskQuotaEnforcer implements StepLoop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(DiskQuotaEnforcer.class);

    /** Measuring is expensive: the engine visits every file that the containers have written. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    private static final long MEGABYTE = 1_000_000;

    private final DesiredState desired;
    private final InstanceEngine engine;
    private final Map<String, Long> written = new ConcurrentHashMap<>();

    /** Creates an enforcer. It measures only while some instance has a disk limit. */
    public DiskQuotaEnforcer(DesiredState desired, InstanceEngine engine) {
        this.desired = desired;
        this.engine = engine;
    }

    @Override
    public Duration step(long now) {
        boolean limited = desired.withPrefix(InstanceReconciler.PREFIX).items().values().stream()
                .anyMatch(item -> item.getInstance().getDiskBytes() > 0
                        && !item.getInstance().hasMachine());
        if (limited) {
            try {
                written.putAll(engine.written());
            } catch (InstanceException e) {
                LOG.warn("cannot measure the disk usage of instances: {}", e.getMessage());
            }
        }
        return POLL_INTERVAL;
    }

    /**
     * Stops an instance if a new measurement exceeds its limit. It is restarted like one that exited, and runs long
     * enough for a user to free space.
     *
     * @return why it was stopped, without a full stop; empty if it was not
     */
    Optional<String> enforce(InstanceItem instance) throws InstanceException {
        Long bytes = written.remove(instance.getId());
        long most = instance.getDiskBytes();
        if (bytes != null && most > 0 && bytes > most) {
            engine.stop(instance.getId(), 0);
            return Optional.of("The instance was stopped because it wrote %d MB and its flavor allows %d MB of disk"
                    .formatted(bytes / MEGABYTE, most / MEGABYTE));
        }
        return Optional.empty();
    }
}
