package dev.covey.master.guests.placement;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.ReportedState;
import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a worker last reported of a volume or of its replica.
 *
 * @param copy the copy that the report is about
 * @param open whether an instance has it open
 * @param dataFrom of a replica: when its data was current
 * @param recentStart of a replica: identifies the start of its worker's agent, in the first minutes after it
 * @param verifiedAt when all of the volume was last compared with its replica
 * @param pool the space of the copy's pool; absent until the worker has measured it
 * @param usage the space of the copy itself; absent until the worker has measured it
 * @param snapshots of a replica: the ids of those that it has; absent for none
 */
@StoredAt(ObservedVolume.PREFIX)
public record ObservedVolume(
        String node,
        String copy,
        long generation,
        ReportedState state,
        String why,
        boolean open,
        Optional<Instant> dataFrom,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Long> recentStart,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Instant> verifiedAt,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<PoolSpace> pool,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<Usage> usage,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> snapshots) {
    /**
     * The space of one copy. Small changes are not reported.
     *
     * @param usedBytes what it takes in its pool, without its snapshots
     * @param freeBytes what containers can still write to it; absent if none has had it since its agent started
     * @param maxBytes how far its pool lets it be filled; absent unless it grows
     */
    public record Usage(long usedBytes, Optional<Long> freeBytes, Optional<Long> maxBytes) {}

    /** The storage below a pool. Its used part includes snapshots, and whatever else is stored there. */
    public record PoolSpace(long usedBytes, long totalBytes) {}

    /** Creates the report of a worker that has run for a while. */
    public ObservedVolume(
            String node,
            String copy,
            long generation,
            ReportedState state,
            String why,
            boolean open,
            Optional<Instant> dataFrom) {
        this(
                node,
                copy,
                generation,
                state,
                why,
                open,
                dataFrom,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** The prefix of the reports on volumes. */
    public static final String PREFIX = "o/volume/";

    /** The prefix of the reports on replicas. */
    public static final String REPLICA_PREFIX = "o/replica/";

    /** Returns the report in a row, if it is about this copy on this worker. */
    static Optional<ObservedVolume> of(StoreView view, String row, String node, String copy) {
        return view.get(row)
                .map(found -> found.decode(ObservedVolume.class))
                .filter(report -> report.node.equals(node) && report.copy.equals(copy));
    }
}
