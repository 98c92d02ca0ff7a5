package dev.covey.master.api.resource;

import static dev.covey.master.api.door.Endpoint.SELF;

import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.OmittedIfEmpty;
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
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.quorum.FaultTolerance;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** REST endpoint that reports the masters, their quorum and their fault tolerance. */
public final class MasterEndpoints {

    private final Desk desk;
    private final InstantSource time;

    /**
     * Creates the endpoint.
     *
     * @param time cluster time
     */
    public MasterEndpoints(Desk desk, InstantSource time) {
        this.desk = desk;
        this.time = time;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.live(
                        SELF + "/masters",
                        Access.VIEWER,
                        Doc.reads(
                                "masters",
                                "Returns the masters and the state of their quorum.",
                                MastersView.class),
                        this::list));
    }

    private Response list(Call call) {
        Reading reading = desk.reading(call);
        QuorumState quorum = new QuorumState(desk.live().quorum().view(), reading.confirmed());
        return reading.mark(Response.json(document(reading, quorum)));
    }

    /** Shows the members and the quorum. Without quorum a master can only count its own vote. */
    MastersView document(Reading reading, QuorumState quorum) {
        Live live = desk.live();
        QuorumView view = quorum.view();
        long ownVote = view.member(view.self()).filter(QuorumMember::votes).stream().count();
        FaultTolerance tolerance = view.tolerance(node -> zone(node, reading));
        Votes votes =
                new Votes(
                        tolerance.votes().size(),
                        quorum.ok() ? tolerance.reached() : ownVote,
                        tolerance.needed(),
                        quorum.ok() ? tolerance.mayLose() : 0,
                        quorum.ok(),
                        tolerance.fatalZones());
        return new MastersView(
                view.members().stream().map(member -> item(member, quorum, reading)).toList(),
                live.leadership()
                        .leadershipState()
                        .epoch()
                        .filter(_ -> quorum.ok())
                        .map(Object::toString)
                        .orElse(""),
                quorum.leader().orElse(""),
                view.term(),
                view.committed(),
                reading.resources()
                        .ownCluster()
                        .map(cluster -> cluster.spec().electionTimeout().toMillis()),
                view.changing(),
                time.instant(),
                votes,
                reading.resources().view().revision(),
                Recovery.all(reading.resources().view()).reversed().stream()
                        .findFirst()
                        .map(MasterEndpoints::recovered));
    }

    private static LastRecovery recovered(Recovery last) {
        return new LastRecovery(
                last.incarnation(),
                last.at(),
                last.by(),
                last.name(),
                last.lost().stream().map(Recovery.Lost::name).toList());
    }

    private static Optional<Resource<NodeSpec, NodeStatus>> node(String id, Reading reading) {
        return reading.resources().get(Type.NODE, id);
    }

    private static String zone(String node, Reading reading) {
        return node(node, reading).map(n -> n.spec().zone()).orElse("");
    }

    private MasterStatus item(QuorumMember member, QuorumState quorum, Reading reading) {
        String id = member.node();

        boolean witness = node(id, reading).filter(n -> n.spec().witness()).isPresent();
        boolean observer = node(id, reading).filter(n -> n.spec().observer()).isPresent();
        MemberState state = witness ? witnessState(member, quorum) : state(member, quorum);
        return new MasterStatus(
                id,
                node(id, reading).map(Resource::name).orElse(""),
                zone(id, reading),
                observer && state == MemberState.LEARNER ? MemberState.OBSERVER : state,
                member.votes(),
                witness,
                observer,
                member.peer().addresses().stream().map(Object::toString).toList(),
                member.lag().orElse(0),
                member.lastContact().map(Duration::toMillis).orElse(0L),
                desk.live().telemetry().latest(id).flatMap(NodeFigures::clockAheadMillis));
    }

    /** A witness may lead briefly, but is never shown as active. */
    private static MemberState witnessState(QuorumMember member, QuorumState quorum) {
        MemberState state = state(member, quorum);
        return state == MemberState.ACTIVE || state == MemberState.STANDBY
                ? MemberState.WITNESS
                : state;
    }

    private static MemberState state(QuorumMember member, QuorumState quorum) {
        QuorumView view = quorum.view();
        if (!quorum.ok() && !member.node().equals(view.self())) {
            return MemberState.UNKNOWN;
        }
        if (quorum.ok() && member.leads()) {
            return MemberState.ACTIVE;
        }
        if (!view.isReachable(member)) {
            return MemberState.UNREACHABLE;
        }
        return member.votes() ? MemberState.STANDBY : MemberState.LEARNER;
    }

    /**
     * The database members and their quorum.
     *
     * @param electionTimeoutMillis How long the active master may be silent before the others elect
     *     a new one: 500 to 30000.
     */
    record MastersView(
            List<MasterStatus> items,
            String epoch,
            String leader,
            long term,
            long committed,
            @OmittedIfEmpty Optional<Long> electionTimeoutMillis,
            boolean changing,
            Instant at,
            Votes quorum,
            long revision,
            Optional<LastRecovery> recovered) {}

    /** One database member. */
    record MasterStatus(
            String node,
            String name,
            String zone,
            MemberState state,
            boolean voter,
            boolean witness,
            boolean observer,
            List<String> addresses,
            long lagEntries,
            long lastContactMillis,
            Optional<Long> clockAheadMillis) {}

    /** The votes and the fault tolerance. */
    record Votes(
            int voters,
            long reached,
            int needed,
            int mayLose,
            boolean ok,
            List<String> fatalZones) {}

    /** The most recent forced recovery. */
    record LastRecovery(long epoch, Instant at, String by, String on, List<String> without) {}

    enum MemberState {
        ACTIVE,
        STANDBY,
        LEARNER,
        WITNESS,
        OBSERVER,
        UNREACHABLE,
        UNKNOWN
    }
}
