package dev.covey.agent.instance;

import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts a worker's instances in their boot order, containers and virtual machines alike. An
 * instance that fails does not hold up the others. Thread-safe.
 */
public final class BootSequence {

    /** When each instance stops holding up those with a higher order, on the monotonic clock. */
    private final Map<String, Long> releasedAt = new ConcurrentHashMap<>();

    /** Records that an instance was started just now. */
    void started(InstanceItem instance, long now) {
        releasedAt.put(
                instance.getId(),
                now + Duration.ofSeconds(instance.getBootDelaySeconds()).toNanos());
    }

    /** Records that an instance was running already, or will not start soon. */
    void settled(InstanceItem instance, long now) {
        releasedAt.putIfAbsent(instance.getId(), now);
    }

    /** Forgets an instance that is stopped or gone, so that others wait for its next start. */
    void forget(String instance) {
        releasedAt.remove(instance);
    }

    /** Returns an instance that must start before this one, or whose delay is not over. */
    Optional<InstanceItem> predecessor(
            InstanceItem instance, Collection<InstanceItem> all, long now) {
        return all.stream()
                .filter(
                        other ->
                                other.getRunning()
                                        && other.getBootOrder() > 0
                                        && other.getBootOrder() < instance.getBootOrder())
                .filter(
                        other ->
                                Optional.ofNullable(releasedAt.get(other.getId()))
                                        .filter(at -> now - at >= 0)
                                        .isEmpty())
                .findFirst();
    }
}
