package dev.covey.agent.instance;

import dev.covey.agent.desired.Desired;
import dev.covey.runtime.task.Loop;
import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has instances stay within the disk that their flavor gives them. What runs containers can see to
 * that on some file systems only; so what they have written is counted now and then, and one that
 * has written too much is stopped before it takes the others' room. Its steps are for one thread,
 * all else is for the keeper's.
 */
public final class Disks implements Loop.Step {

    private static final Logger LOG = LoggerFactory.getLogger(Disks.class);

    /** To count, the engine looks at each file that they have written. */
    private static final Duration LOOK = Duration.ofSeconds(30);

    private static final long MEGABYTE = 1_000_000;

    private final Desired desired;
    private final Engine engine;
    private final Map<String, Long> written = new ConcurrentHashMap<>();

    /** Counts what an engine's containers have written, where a limit is desired. */
    public Disks(Desired desired, Engine engine) {
        this.desired = desired;
        this.engine = engine;
    }

    @Override
    public Duration step(long now) {
        boolean limited =
                desired.below(Keeper.PREFIX).items().values().stream()
                        .anyMatch(item -> item.getInstance().getDiskBytes() > 0);
        if (limited) {
            try {
                written.putAll(engine.written());
            } catch (EngineException e) {
                LOG.warn("cannot measure the disk usage of instances: {}", e.getMessage());
            }
        }
        return LOOK;
    }

    /**
     * Stops one that has written too much since it was asked about last. It is started again as one
     * that ended is: for long enough that somebody can make room in it.
     */
    void keepWithin(InstanceItem instance) throws EngineException {
        Long bytes = written.remove(instance.getId());
        long most = instance.getDiskBytes();
        if (bytes != null && most > 0 && bytes > most) {
            engine.stop(instance.getId());
            throw new EngineException(
                    "The instance was stopped because it wrote %d MB and its flavor allows %d MB of disk."
                            .formatted(bytes / MEGABYTE, most / MEGABYTE));
        }
    }
}
