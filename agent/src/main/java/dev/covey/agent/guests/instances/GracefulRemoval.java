package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.InstanceItem;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a deleted container shut down before it is removed, if it had a shutdown timeout. A restarted agent no longer
 * knows the timeout of a container that was deleted before, so it kills that container. Not thread-safe.
 */
final class GracefulRemoval {

    private static final Logger LOG = LoggerFactory.getLogger(GracefulRemoval.class);

    private final InstanceEngine engine;
    private final Executor background;
    private final Map<String, Integer> timeouts = new HashMap<>();
    private final Map<String, CompletableFuture<Boolean>> stops = new HashMap<>();

    GracefulRemoval(InstanceEngine engine, Executor background) {
        this.engine = engine;
        this.background = background;
    }

    /** Notes the timeouts of the instances that run here, and forgets containers that no longer exist. */
    void remember(Collection<InstanceItem> wanted, Set<String> existing) {
        timeouts.keySet().retainAll(existing);
        stops.keySet().retainAll(existing);
        for (InstanceItem one : wanted) {
            // A singleton may already run elsewhere.
            timeouts.put(one.getId(), one.hasMachine() || one.getSingleton() ? 0 : one.getShutdownSeconds());
            stops.keySet().remove(one.getId());
        }
    }

    /** Begins the shutdown if necessary, and returns whether the container may be removed now. */
    boolean hasShutDown(String instance) {
        int seconds = timeouts.getOrDefault(instance, 0);
        return seconds == 0
                || stops.computeIfAbsent(instance, _ -> stop(instance, seconds)).isDone();
    }

    private CompletableFuture<Boolean> stop(String instance, int seconds) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        background.execute(() -> {
            try {
                engine.stop(instance, seconds);
            } catch (InstanceException e) {
                LOG.warn("instance {} did not shut down and is killed: {}", instance, e.getMessage());
            } finally {
                ended.complete(true);
            }
        });
        return ended;
    }
}
