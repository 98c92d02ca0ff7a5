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
import dev.covey.model.json.Json;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.store.View;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code GET /v1/epoch}: how far this one master's copy of the database reaches. Asked when there
 * is no quorum, and by masters that come back: those may have been left outside, so they show no
 * certificate, and nothing here is secret or names anybody.
 */
public final class EpochEndpoint {

    private final String self;
    private final Reader reader;
    private final Live live;

    /**
     * What one master says of its own copy.
     *
     * @param self its node id
     */
    public EpochEndpoint(String self, Reader reader, Live live) {
        this.self = self;
        this.reader = reader;
        this.live = live;
    }

    /** The endpoint. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.reads(
                        "/v1/epoch",
                        Access.PUBLIC,
                        Doc.reads(
                                "system",
                                "Returns the incarnation, term and revision of this master's copy"
                                        + " of the database.",
                                "Epoch"),
                        this::show));
    }

    private Response show(Call call) {
        Reading reading = reader.reading(call.request());
        View view = reading.resources().view();
        QuorumView group = live.quorum().view();
        ObjectNode answer = Json.object();
        answer.put("node", self);
        answer.put("incarnation", view.incarnation());
        answer.put("quorum", reading.staleSeconds().isEmpty());
        answer.put("leader", group.leader().orElse(""));
        answer.put("term", group.term());
        answer.put("revision", view.revision());
        Optional<Instant> changed = ClusterTime.read(view);
        answer.put("changedAt", changed.map(Instant::toString).orElse(null));
        ArrayNode recoveries = answer.putArray("recoveries");
        Recovery.all(view).forEach(recovery -> show(recoveries.addObject(), recovery));
        return reading.mark(Response.json(answer));
    }

    private static void show(ObjectNode shape, Recovery recovery) {
        shape.put("incarnation", recovery.incarnation());
        shape.put("at", recovery.at().toString());
        shape.put("survivor", recovery.survivor());
        shape.putPOJO("lost", recovery.lost().stream().map(Recovery.Lost::id).toList());
        shape.set("had", Json.tree(recovery.had()));
    }
}
