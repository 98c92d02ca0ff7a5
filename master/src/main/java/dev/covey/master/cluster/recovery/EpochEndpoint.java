package dev.covey.master.cluster.recovery;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code GET /v1/epoch}, which reports how current this master's copy of the database is. The endpoint is used
 * without quorum, and by returning masters that may have been removed. It therefore requires no certificate, and
 * reveals no secrets or names.
 */
public final class EpochEndpoint {

    private final String self;
    private final StoreReader reader;
    private final LiveState live;

    /**
     * Creates the endpoint.
     *
     * @param self this master's node id
     */
    public EpochEndpoint(String self, StoreReader reader, LiveState live) {
        this.self = self;
        this.reader = reader;
        this.live = live;
    }

    /** Returns the endpoint. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.reads(
                "/v1/epoch",
                AccessLevel.PUBLIC,
                EndpointDoc.reads(
                                "system",
                                "Returns the incarnation, term and revision of this master's copy"
                                        + " of the database.",
                                EpochView.class)
                        .forNodes(),
                this::show));
    }

    private ApiResponse show(ApiCall call) {
        ReadResult result = reader.reading(call.request());
        StoreView view = result.resources().view();
        QuorumView group = live.quorum().view();
        return result.mark(ApiResponse.json(new EpochView(
                self,
                view.incarnation(),
                result.staleSeconds().isEmpty(),
                group.leader().orElse(""),
                group.term(),
                view.revision(),
                ClusterTime.read(view),
                RecoveryRecord.all(view).stream().map(EpochEndpoint::summary).toList())));
    }

    private static PastRecovery summary(RecoveryRecord recovery) {
        return new PastRecovery(
                recovery.incarnation(),
                recovery.at(),
                recovery.survivor(),
                recovery.lost().stream().map(RecoveryRecord.Lost::id).toList(),
                recovery.had());
    }

    /** The position of this master's database replica. */
    record EpochView(
            String node,
            long incarnation,
            boolean quorum,
            String leader,
            long term,
            long revision,
            Optional<Instant> changedAt,
            List<PastRecovery> recoveries) {}

    /** One forced recovery. */
    record PastRecovery(
            long incarnation, Instant at, String survivor, List<String> lost, RecoveryRecord.LogPosition had) {}
}
