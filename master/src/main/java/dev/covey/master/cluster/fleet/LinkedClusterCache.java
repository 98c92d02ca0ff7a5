package dev.covey.master.cluster.fleet;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Caches the status of linked clusters in memory, so that a poll need not write. Safe from any thread. */
public final class LinkedClusterCache {

    private final Map<String, LinkedClusterHealth> byCluster = new ConcurrentHashMap<>();
    private final AtomicLong changes = new AtomicLong();

    /** Returns a cluster's cached state; empty before the first check. */
    public Optional<LinkedClusterHealth> of(String cluster) {
        return Optional.ofNullable(byCluster.get(cluster));
    }

    /** Returns a counter that increases with every update. */
    public long changes() {
        return changes.get();
    }

    /** Records a successful check. */
    public void seen(String cluster, LinkedClusterSnapshot snapshot) {
        byCluster.put(cluster, new LinkedClusterHealth(Optional.of(snapshot), Optional.empty()));
        changes.incrementAndGet();
    }

    /** Records a failed check. */
    void missed(String cluster, String why, Instant at) {
        byCluster.merge(
                cluster,
                new LinkedClusterHealth(Optional.empty(), Optional.of(new LinkedClusterHealth.Away(at, why))),
                (was, _) -> new LinkedClusterHealth(
                        was.last(),
                        Optional.of(new LinkedClusterHealth.Away(
                                was.away().map(LinkedClusterHealth.Away::since).orElse(at), why))));
        changes.incrementAndGet();
    }

    /** Forgets all clusters but these. */
    void keep(Set<String> clusters) {
        byCluster.keySet().retainAll(clusters);
    }
}
