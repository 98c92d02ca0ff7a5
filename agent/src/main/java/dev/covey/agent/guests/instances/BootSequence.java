package dev.covey.agent.guests.instances;

import dev.covey.wire.v1.InstanceItem;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Starts a worker's instances in their boot order, containers and virtual machines alike. An instance that fails does
 * not hold up the others. Thread-safe.
 */
public final class BootSequence {

    /** How long an instance waits for one that neither starts nor fails, as without a master. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** When each instance stops holding up those with a higher order, on the monotonic clock. */
    private final Map<String, Long> releasedAt = new ConcurrentHashMap<>();

    /** Since when only the boot order has kept each instance from starting. */
    private final Map<String, Long> readySince = new ConcurrentHashMap<>();

    /** Records that an instance was started just now. */
    void started(InstanceItem instance, long now) {
        readySince.remove(instance.getId());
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
        readySince.remove(instance);
    }

    /** Returns an instance that must start before one that is ready, or whose delay is not over. */
    Optional<InstanceItem> predecessor(InstanceItem instance, Collection<InstanceItem> all, long now) {
        long since = readySince.computeIfAbsent(instance.getId(), _ -> now);
        return all.stream()
                .filter(other -> other.getRunning()
                        && other.getBootOrder() > 0
                        && other.getBootOrder() < instance.getBootOrder())
                .filter(other -> now - releasedAt.getOrDefault(other.getId(), since + TIMEOUT.toNanos()) < 0)
                .findFirst();
    }
}
