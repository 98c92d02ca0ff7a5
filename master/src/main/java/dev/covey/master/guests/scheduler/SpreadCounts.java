package dev.covey.master.guests.scheduler;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts a group of instances by zone and by worker. A worker without a zone is a zone of its own. Not thread-safe. */
public final class SpreadCounts {

    /** More than the instances of one cluster, so that zones always outweigh workers. */
    private static final int ZONE_WEIGHT = 1 << 12;

    /** An exclusive upper bound of {@link #crowding}. */
    static final long LIMIT = (long) ZONE_WEIGHT * ZONE_WEIGHT;

    private final Resources resources;
    private final Map<String, String> zones = new HashMap<>();
    private final Map<String, Integer> byZone = new HashMap<>();
    private final Map<String, Integer> byWorker = new HashMap<>();

    /** Starts with one instance for each entry in a list of worker ids. */
    public SpreadCounts(Resources resources, List<String> workers) {
        this.resources = resources;
        workers.forEach(worker -> add(worker, 1));
    }

    /** Adds instances to a worker, or removes them if the count is negative. */
    public void add(String worker, int count) {
        byZone.merge(zone(worker), count, Integer::sum);
        byWorker.merge(worker, count, Integer::sum);
    }

    /** Ranks a worker by the instances in its zone, then by its own. Lower is emptier. */
    public long crowding(String worker) {
        return (long) byZone.getOrDefault(zone(worker), 0) * ZONE_WEIGHT + byWorker.getOrDefault(worker, 0);
    }

    private String zone(String worker) {
        return zones.computeIfAbsent(worker, this::readZone);
    }

    private String readZone(String worker) {
        String zone =
                resources.get(CoreKinds.NODE, worker).map(n -> n.spec().zone()).orElse("");
        return zone.isEmpty() ? "worker/" + worker : "zone/" + zone;
    }
}
