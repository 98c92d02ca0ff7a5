package dev.covey.master.api.resource;

import dev.covey.master.api.dialback.Aim;
import dev.covey.master.api.dialback.DialBack;
import dev.covey.master.api.dialback.Reached;
import dev.covey.master.api.door.Access;
import dev.covey.master.api.door.Call;
import dev.covey.master.api.door.Doc;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.http.Method;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Done;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.master.command.fleet.JoinNode;
import dev.covey.master.command.fleet.Joiner;
import dev.covey.master.command.fleet.Versions;
import dev.covey.model.NodeLink;
import dev.covey.model.NodeSpec;
import dev.covey.model.NodeStatus;
import dev.covey.model.NodePorts;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.NodeRole;
import dev.covey.model.Type;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Serves {@code POST /v1/join} and its preflight checks, which admit a machine that has a join
 * string.
 */
public final class JoinEndpoint {

    private static final String TAG = "join";
    private static final Duration MOST_CLOCK_OFFSET = Duration.ofMinutes(10);

    private final Desk desk;
    private final Enrolment enrolment;
    private final DialBack dialBack;
    private final InstantSource time;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public JoinEndpoint(
            Desk desk, Enrolment enrolment, DialBack dialBack, InstantSource time, IdGenerator ids) {
        this.desk = desk;
        this.enrolment = enrolment;
        this.dialBack = dialBack;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.writes(
                        Method.POST,
                        "/v1/join",
                        Access.PUBLIC,
                        Doc.takes(
                                TAG,
                                "Joins a machine to the cluster with a join string.",
                                JoinWish.JoinClusterRequest.class,
                                Enrolment.JoinedView.class),
                        this::join),
                Endpoint.writes(
                        Method.POST,
                        "/v1/join:check",
                        Access.PUBLIC,
                        Doc.takes(
                                TAG,
                                "Reports what would prevent a join, without joining.",
                                JoinWish.JoinClusterRequest.class,
                                JoinCheckView.class),
                        this::check),
                Endpoint.asks(
                        "/v1/join:dial",
                        Access.PUBLIC,
                        Doc.takes(
                                TAG,
                                "Checks that this master can reach the ports of a joining master or"
                                        + " witness.",
                                JoinWish.JoinClusterRequest.class,
                                JoinDialledView.class),
                        this::dial));
    }

    private JoinWish wish(Call call) {
        return JoinWish.of(call, desk.reader().local(), ids);
    }

    private Response check(Call call) {
        JoinWish wish = wish(call);
        var answer = desk.ask(call, wish.actor(), moment -> rehearsal(wish, moment));
        return Response.json(answer);
    }

    private Response join(Call call) {
        JoinWish wish = wish(call);
        clockFault(wish).ifPresent(JoinEndpoint::refuse);
        JoinNode.Waiting waiting =
                desk.ask(
                        call,
                        wish.actor(),
                        moment -> {
                            JoinNode.Waiting found = wish.join().waiting(moment);
                            Versions.fault(wish.version(), moment.resources())
                                    .ifPresent(JoinEndpoint::refuse);
                            return found;
                        });
        if (waiting.required()) {
            if (waiting.request().isEmpty()) {
                var _ = desk.done(call, wish.actor(), wish.asking());
            }
            throw Expect.conflict("approval_awaited", JoinNode.AWAITED);
        }
        Done done = desk.done(call, wish.actor(), wish.join());
        Resources resources = desk.reader().local();
        var node = resources.require(Type.NODE, done.key().id());
        if (!node.spec().keyPin().equals(wish.join().joiner().keyPin())) {
            throw Expect.conflict(
                    "already_done", "This request id was already used to join another machine.");
        }
        var answer = enrolment.papers(resources, node, wish.signing());
        return Desk.written(Response.json(answer), call, done);
    }

    private static void refuse(Problem problem) {
        throw new ProblemException(problem);
    }

    /** Dials only machines with a valid join string, and only on the ports they will serve. */
    private Response dial(Call call) {
        JoinWish wish = wish(call);
        var proof =
                wish.proof()
                        .orElseThrow(
                                () ->
                                        new ProblemException(
                                                new Problem.Invalid("nonce", "given", "missing")));
        var _ =
                desk.ask(
                        call,
                        wish.actor(),
                        moment -> {
                            wish.join().checkInvited(moment);
                            return true;
                        });
        Joiner joiner = wish.join().joiner();
        List<Aim> aims = Aim.at(joiner.roles(), joiner.links(), joiner.ports());
        List<DialResult> results = new ArrayList<>();
        for (var found :
                dialBack.dial(wish.join().secretId(), wish.join().attempt().from(), aims, proof)) {
            Aim target = found.aim();
            results.add(
                    new DialResult(
                            target.link().number(),
                            target.link().address(),
                            target.use(),
                            target.port(),
                            found.reached()));
        }
        return Response.json(new JoinDialledView(results));
    }

    /**
     * Returns every obstacle to the join and, for authorized callers, the masters' addresses to
     * probe.
     */
    private JoinCheckView rehearsal(JoinWish wish, Moment moment) {
        List<Problem> faults = wish.join().faults(moment);
        boolean stranger = faults.stream().anyMatch(JoinEndpoint::ofStranger);
        clockFault(wish).ifPresent(faults::add);
        List<MemberAddress> masters = new ArrayList<>();
        if (!stranger) {
            Versions.fault(wish.version(), moment.resources()).ifPresent(faults::add);
            moment.resources().list(Type.NODE).stream()
                    .filter(node -> isDialled(node.spec(), wish))
                    .forEach(node -> masters.add(master(node)));
        }
        return new JoinCheckView(
                faults.stream().map(each -> new Fault(each.code(), each.message())).toList(),
                masters,
                !stranger && awaits(wish, moment));
    }

    /** Every node dials the masters; future voters also dial witnesses. */
    private static boolean isDialled(NodeSpec node, JoinWish wish) {
        boolean votes = wish.join().joiner().roles().stream().anyMatch(NodeRole::mayVote);
        return node.master() || (votes && node.witness());
    }

    private static boolean awaits(JoinWish wish, Moment moment) {
        return wish.join().waiting(moment).required();
    }

    private static MemberAddress master(Resource<NodeSpec, NodeStatus> node) {
        NodeSpec spec = node.spec();
        return new MemberAddress(
                node.name(),
                spec.witness(),
                spec.address(),
                node.status().filter(JoinEndpoint::lost).isPresent(),
                spec.ports(),
                spec.links());
    }

    private static boolean lost(NodeStatus status) {
        return status.state() == NodeStatus.State.LOST;
    }

    private static boolean ofStranger(Problem fault) {
        return fault instanceof Problem.Unauthenticated || fault instanceof Problem.Forbidden;
    }

    private Optional<Problem> clockFault(JoinWish wish) {
        Instant now = time.instant();
        Duration offset = Duration.ofMillis(Math.abs(wish.clockMillis() - now.toEpochMilli()));
        return offset.compareTo(MOST_CLOCK_OFFSET) <= 0
                ? Optional.empty()
                : Optional.of(
                        new Problem.Conflict(
                                "clock_offset",
                                "Expected this machine's clock to agree with the cluster's (%s), but"
                                                .formatted(now)
                                        + " it is %d s off. Set it and join again."
                                                .formatted(offset.toSeconds())));
    }

    /** The result of a dry run of a join. */
    record JoinCheckView(List<Fault> faults, List<MemberAddress> masters, boolean approval) {}

    /** A reason why the join would fail. */
    record Fault(String code, String detail) {}

    /** A member that the joining machine must reach. */
    record MemberAddress(
            String name,
            boolean witness,
            String address,
            boolean lost,
            NodePorts ports,
            List<NodeLink> links) {}

    /** The results of connecting back to a joining machine. */
    record JoinDialledView(List<DialResult> results) {}

    /** The result for one port. */
    record DialResult(int link, String address, String use, int port, Reached reached) {}
}
