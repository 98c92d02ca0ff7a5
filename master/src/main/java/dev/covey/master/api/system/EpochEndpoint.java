package dev.covey.master.api.system;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.Live;
import dev.covey.master.rows.Recovery;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code GET /v1/epoch}, which reports how current this master's copy of the database is. It
 * is used without quorum and by returning masters that may have been removed, so it needs no
 * certificate and reveals no secrets or names.
 */
public final class EpochEndpoint {

    private final String self;
    private final Reader reader;
    private final Live live;

    /**
     * Creates the endpoint.
     *
     * @param self this master's node id
     */
    public EpochEndpoint(String self, Reader reader, Live live) {
        this.self = self;
        this.reader = reader;
        this.live = live;
    }

    /** Returns the endpoint. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        "/v1/epoch",
                        Access.PUBLIC,
                        Doc.reads(
                                "system",
                                "Returns the incarnation, term and revision of this master's copy"
                                        + " of the database.",
                                EpochView.class),
                        this::show));
    }

    private Response show(Call call) {
        Reading reading = reader.reading(call.request());
        StoreView view = reading.resources().view();
        QuorumView group = live.quorum().view();
        return reading.mark(
                Response.json(
                        new EpochView(
                                self,
                                view.incarnation(),
                                reading.staleSeconds().isEmpty(),
                                group.leader().orElse(""),
                                group.term(),
                                view.revision(),
                                ClusterTime.read(view),
                                Recovery.all(view).stream().map(EpochEndpoint::summary).toList())));
    }

    private static PastRecovery summary(Recovery recovery) {
        return new PastRecovery(
                recovery.incarnation(),
                recovery.at(),
                recovery.survivor(),
                recovery.lost().stream().map(Recovery.Lost::id).toList(),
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
            long incarnation, Instant at, String survivor, List<String> lost, Recovery.Had had) {}
}
