package dev.covey.master.fleet;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Caches the status of linked clusters in memory, so that polling writes nothing. Safe from any
 * thread.
 */
public final class Sights {

    private final Map<String, Outlook> byCluster = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();

    /** Returns a cluster's cached state; empty before the first check. */
    public Optional<Outlook> of(String cluster) {
        return Optional.ofNullable(byCluster.get(cluster));
    }

    /** Returns a counter that increases with every update. */
    public long changes() {
        return changes.get();
    }

    /** Records a successful check. */
    public void seen(String cluster, Sight sight) {
        byCluster.put(cluster, new Outlook(Optional.of(sight), Optional.empty()));
        changes.incrementAndGet();
    }

    /** Records a failed check. */
    void missed(String cluster, String why, Instant at) {
        byCluster.merge(
                cluster,
                new Outlook(Optional.empty(), Optional.of(new Outlook.Away(at, why))),
                (was, _) ->
                        new Outlook(
                                was.last(),
                                Optional.of(
                                        new Outlook.Away(
                                                was.away().map(Outlook.Away::since).orElse(at),
                                                why))));
        changes.incrementAndGet();
    }

    /** Forgets all clusters but these. */
    void keep(Set<String> clusters) {
        byCluster.keySet().retainAll(clusters);
    }
}
