package dev.covey.master.cluster.membership.masters;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.QuorumState;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.metrics.NodeMetrics;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.model.Epoch;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.FaultTolerance;
import dev.covey.runtime.quorum.QuorumMember;
import dev.covey.runtime.quorum.QuorumView;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** REST endpoint that reports the masters, their quorum and their fault tolerance. */
public final class MasterEndpoints {

    private final CommandExecutor executor;
    private final InstantSource time;

    /**
     * Creates the endpoint.
     *
     * @param time cluster time
     */
    public MasterEndpoints(CommandExecutor executor, InstantSource time) {
        this.executor = executor;
        this.time = time;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.live(
                SELF + "/masters",
                AccessLevel.VIEWER,
                EndpointDoc.reads("masters", "Returns the masters and the state of their quorum.", MastersView.class),
                this::list));
    }

    private ApiResponse list(ApiCall call) {
        ReadResult result = executor.reading(call);
        QuorumState quorum = new QuorumState(executor.live().quorum().view(), result.confirmed());
        return result.mark(ApiResponse.json(document(result, quorum)));
    }

    /** Shows the members and the quorum. Without quorum a master can only count its own vote. */
    public MastersView document(ReadResult result, QuorumState quorum) {
        LiveState live = executor.live();
        QuorumView view = quorum.view();
        long ownVote =
                view.member(view.self()).filter(QuorumMember::votes).stream().count();
        FaultTolerance tolerance = view.tolerance(node -> zone(node, result));
        Votes votes = new Votes(
                tolerance.votes().size(),
                quorum.ok() ? tolerance.reached() : ownVote,
                tolerance.needed(),
                quorum.ok() ? tolerance.mayLose() : 0,
                quorum.ok(),
                tolerance.fatalZones());
        return new MastersView(
                view.members().stream()
                        .map(member -> item(member, quorum, result))
                        .toList(),
                live.leadership()
                        .leadershipState()
                        .epoch()
                        .filter(_ -> quorum.ok())
                        .map(Object::toString)
                        .orElse(""),
                quorum.leader().orElse(""),
                view.term(),
                view.committed(),
                result.resources()
                        .ownCluster()
                        .map(cluster -> cluster.spec().electionTimeout().toMillis()),
                view.changing(),
                time.instant(),
                votes,
                result.resources().view().revision(),
                RecoveryRecord.all(result.resources().view()).reversed().stream()
                        .findFirst()
                        .map(MasterEndpoints::recovered));
    }

    private static LastRecovery recovered(RecoveryRecord last) {
        return new LastRecovery(
                Epoch.name(last.incarnation()),
                last.at(),
                last.by(),
                last.name(),
                last.lost().stream().map(RecoveryRecord.Lost::name).toList());
    }

    private static Optional<Resource<NodeSpec, NodeStatus>> node(String id, ReadResult result) {
        return result.resources().get(CoreKinds.NODE, id);
    }

    private static String zone(String node, ReadResult result) {
        return node(node, result).map(n -> n.spec().zone()).orElse("");
    }

    private MasterStatus item(QuorumMember member, QuorumState quorum, ReadResult result) {
        String id = member.node();

        boolean witness = node(id, result).filter(n -> n.spec().witness()).isPresent();
        boolean observer = node(id, result).filter(n -> n.spec().observer()).isPresent();
        MemberState state = witness ? witnessState(member, quorum) : state(member, quorum);
        return new MasterStatus(
                id,
                node(id, result).map(Resource::name).orElse(""),
                zone(id, result),
                observer && state == MemberState.LEARNER ? MemberState.OBSERVER : state,
                member.votes(),
                witness,
                observer,
                member.peer().addresses().stream().map(Object::toString).toList(),
                member.lag().orElse(0),
                member.lastContact().map(Duration::toMillis).orElse(0L),
                executor.live().metrics().latest(id).flatMap(NodeMetrics::clockAheadMillis));
    }

    /** A witness may lead briefly, but is never shown as active. */
    private static MemberState witnessState(QuorumMember member, QuorumState quorum) {
        MemberState state = state(member, quorum);
        return state == MemberState.ACTIVE || state == MemberState.STANDBY ? MemberState.WITNESS : state;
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
     * @param electionTimeoutMillis How long the active master may be unresponsive before the others elect a new one:
     *     500 to 30000.
     */
    public record MastersView(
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
    record Votes(int voters, long reached, int needed, int mayLose, boolean ok, List<String> fatalZones) {}

    /** The most recent forced recovery. */
    record LastRecovery(String epoch, Instant at, String by, String on, List<String> without) {}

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
