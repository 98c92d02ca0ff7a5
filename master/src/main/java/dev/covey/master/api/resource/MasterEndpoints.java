package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.read.Reading;
import dev.covey.master.api.shape.Live;
import dev.covey.master.api.shape.QuorumState;
import dev.covey.master.rows.Recovery;
import dev.covey.master.telemetry.NodeFigures;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.model.json.Json;
import dev.covey.runtime.quorum.Member;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.Tolerance;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Masters: who manages the cluster, and how many of them it may lose. */
public final class MasterEndpoints {

    private final Desk desk;
    private final InstantSource time;

    /**
     * Masters.
     *
     * @param time cluster time
     */
    public MasterEndpoints(Desk desk, InstantSource time) {
        this.desk = desk;
        this.time = time;
    }

    /** The endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        SELF + "/masters",
                        Access.VIEWER,
                        Doc.reads(
                                "masters",
                                "Returns the masters and the state of their quorum.",
                                "Masters"),
                        this::list));
    }

    private Response list(Call call) {
        Reading reading = desk.reading(call);
        QuorumState quorum = new QuorumState(desk.live().quorum().view(), reading.confirmed());
        return reading.mark(Response.json(document(reading, quorum)));
    }

    /** Shows the members and the quorum. Without quorum a master can only count its own vote. */
    ObjectNode document(Reading reading, QuorumState quorum) {
        Live live = desk.live();
        QuorumView view = quorum.view();
        long ownVote = view.member(view.self()).filter(Member::votes).stream().count();
        ObjectNode answer = Json.object();
        ArrayNode items = answer.putArray("items");
        view.members().forEach(member -> item(items.addObject(), member, quorum, reading));
        answer.put(
                "epoch",
                live.leadership()
                        .standing()
                        .epoch()
                        .filter(_ -> quorum.ok())
                        .map(Object::toString)
                        .orElse(""));
        answer.put("leader", quorum.leader().orElse(""));
        answer.put("term", view.term());
        answer.put("committed", view.committed());
        reading.resources()
                .ownCluster()
                .ifPresent(
                        cluster ->
                                answer.put(
                                        "electionTimeoutMillis",
                                        cluster.spec().electionTimeout().toMillis()));
        answer.put("changing", view.changing());
        answer.put("at", time.instant().toString());
        Tolerance tolerance = view.tolerance(node -> zone(node, reading));
        answer.putObject("quorum")
                .put("voters", tolerance.votes().size())
                .put("reached", quorum.ok() ? tolerance.reached() : ownVote)
                .put("needed", tolerance.needed())
                .put("mayLose", quorum.ok() ? tolerance.mayLose() : 0)
                .put("ok", quorum.ok())
                .putPOJO("fatalZones", tolerance.fatalZones());
        answer.put("revision", reading.resources().view().revision());
        recovered(answer, reading);
        return answer;
    }

    private static void recovered(ObjectNode answer, Reading reading) {
        List<Recovery> all = Recovery.all(reading.resources().view());
        if (all.isEmpty()) {
            answer.putNull("recovered");
            return;
        }
        Recovery last = all.getLast();
        answer.putObject("recovered")
                .put("epoch", last.incarnation())
                .put("at", last.at().toString())
                .put("by", last.by())
                .put("on", last.name())
                .putPOJO("without", last.lost().stream().map(Recovery.Lost::name).toList());
    }

    private static Optional<Resource<NodeSpec, NodeStatus>> node(String id, Reading reading) {
        return reading.resources().get(Type.NODE, id);
    }

    private static String zone(String node, Reading reading) {
        return node(node, reading).map(n -> n.spec().zone()).orElse("");
    }

    private void item(ObjectNode item, Member member, QuorumState quorum, Reading reading) {
        String id = member.node();
        item.put("node", id);
        item.put("name", node(id, reading).map(Resource::name).orElse(""));
        item.put("zone", zone(id, reading));
        boolean witness = node(id, reading).filter(n -> n.spec().witness()).isPresent();
        boolean observer = node(id, reading).filter(n -> n.spec().observer()).isPresent();
        String state = witness ? witnessState(member, quorum) : state(member, quorum);
        item.put("state", observer && state.equals("learner") ? "observer" : state);
        item.put("voter", member.votes());
        item.put("witness", witness);
        item.put("observer", observer);
        item.putPOJO(
                "addresses", member.peer().addresses().stream().map(Object::toString).toList());
        item.put("lagEntries", member.lag().orElse(0));
        item.put("lastContactMillis", member.lastContact().map(Duration::toMillis).orElse(0L));
        item.put(
                "clockAheadMillis",
                desk.live()
                        .telemetry()
                        .latest(id)
                        .flatMap(NodeFigures::clockAheadMillis)
                        .orElse(null));
    }

    /** It may lead for a moment, but is never active. */
    private static String witnessState(Member member, QuorumState quorum) {
        String state = state(member, quorum);
        return state.equals("active") || state.equals("standby") ? "witness" : state;
    }

    private static String state(Member member, QuorumState quorum) {
        QuorumView view = quorum.view();
        if (!quorum.ok() && !member.node().equals(view.self())) {
            return "unknown";
        }
        if (quorum.ok() && member.leads()) {
            return "active";
        }
        if (!view.answers(member)) {
            return "unreachable";
        }
        return member.votes() ? "standby" : "learner";
    }
}
