package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops the instances that a restored cluster has taken from its backup while this worker was away. Thread-safe. */
final class SupersededInstances {
    /** The key prefix of their assignments. */
    static final String PREFIX = "superseded/";

    private static final Logger LOG = LoggerFactory.getLogger(SupersededInstances.class);

    private final InstanceEngine engine;
    private final Executor background;
    private final Set<String> stopping = ConcurrentHashMap.newKeySet();

    SupersededInstances(InstanceEngine engine, Executor background) {
        this.engine = engine;
        this.background = background;
    }

    /** An instance that is assigned to this worker again is not the old copy. */
    void step(DesiredState.Section section, Set<String> assigned, Map<String, InstanceEngine.Container> containers) {
        containers.forEach((instance, container) -> {
            if (container.running()
                    && section.items().containsKey(PREFIX + instance)
                    && !assigned.contains(instance)
                    && stopping.add(instance)) {
                background.execute(() -> stop(instance));
            }
        });
    }

    private void stop(String instance) {
        try {
            engine.stop(instance, 0);
        } catch (InstanceException e) {
            LOG.warn("cannot stop instance {}, which now runs on another worker: {}", instance, e.getMessage());
        } finally {
            stopping.remove(instance);
        }
    }
}
