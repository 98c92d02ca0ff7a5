package dev.covey.master.cluster.membership.join;

import dev.covey.master.cluster.membership.connectivity.DialBackProber;
import dev.covey.master.cluster.membership.connectivity.DialBackResult;
import dev.covey.master.cluster.membership.connectivity.DialBackTarget;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.net.HostLiterals;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Serves {@code POST /v1/join} and its preflight checks, which admit a machine that has a join string. */
public final class JoinEndpoint {

    private static final String TAG = "join";
    private static final Duration MAX_CLOCK_OFFSET = Duration.ofMinutes(10);

    private final CommandExecutor executor;
    private final NodeCredentialIssuer issuer;
    private final DialBackProber dialBack;
    private final InstantSource time;
    private final IdGenerator ids;

    /** Creates the endpoints. */
    public JoinEndpoint(
            CommandExecutor executor,
            NodeCredentialIssuer issuer,
            DialBackProber dialBack,
            InstantSource time,
            IdGenerator ids) {
        this.executor = executor;
        this.issuer = issuer;
        this.dialBack = dialBack;
        this.time = time;
        this.ids = ids;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        "/v1/join",
                        AccessLevel.PUBLIC,
                        EndpointDoc.takes(
                                        TAG,
                                        "Joins a machine to the cluster with a join string.",
                                        ParsedJoinRequest.JoinClusterRequest.class,
                                        NodeCredentialIssuer.JoinedView.class)
                                .forNodes(),
                        this::join),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        "/v1/join:check",
                        AccessLevel.PUBLIC,
                        EndpointDoc.takes(
                                        TAG,
                                        "Reports what would prevent a join, without joining.",
                                        ParsedJoinRequest.JoinClusterRequest.class,
                                        JoinCheckView.class)
                                .forNodes(),
                        this::check),
                ApiEndpoint.queries(
                        "/v1/join:dial",
                        AccessLevel.PUBLIC,
                        EndpointDoc.takes(
                                        TAG,
                                        "Checks that this master can reach the ports of a joining master or"
                                                + " witness.",
                                        ParsedJoinRequest.JoinClusterRequest.class,
                                        JoinDialledView.class)
                                .forNodes(),
                        this::dial));
    }

    private ParsedJoinRequest request(ApiCall call) {
        return ParsedJoinRequest.of(call, executor.reader().local(), ids);
    }

    private ApiResponse check(ApiCall call) {
        ParsedJoinRequest request = request(call);
        var answer = executor.dryRun(call, request.actor(), context -> preflight(request, context));
        return ApiResponse.json(answer);
    }

    private ApiResponse join(ApiCall call) {
        ParsedJoinRequest request = request(call);
        clockFault(request).ifPresent(JoinEndpoint::refuse);
        JoinNode.ApprovalState state = executor.dryRun(call, request.actor(), context -> {
            JoinNode.ApprovalState found = request.join().waiting(context);
            VersionSkewPolicy.fault(request.version(), context.resources()).ifPresent(JoinEndpoint::refuse);
            request.memoryFault(context.resources()).ifPresent(JoinEndpoint::refuse);
            return found;
        });
        if (state.required()) {
            if (state.request().isEmpty()) {
                var _ = executor.execute(call, request.actor(), request.asking());
            }
            throw CommandPreconditions.conflict("approval_awaited", JoinNode.AWAITED);
        }
        CommandResult result = executor.execute(call, request.actor(), request.join());
        Resources resources = executor.reader().local();
        var node = resources.require(CoreKinds.NODE, result.key().id());
        if (!node.spec().keyPin().equals(request.join().joiner().keyPin())) {
            throw CommandPreconditions.conflict(
                    "already_done", "This request id was already used to join another machine.");
        }
        var answer = issuer.issue(resources, node, request.signing());
        return CommandExecutor.withWriteHeaders(ApiResponse.json(answer), call, result);
    }

    private static void refuse(Problem problem) {
        throw new ProblemException(problem);
    }

    /** Connects only to machines with a valid join string, and only on the ports they will serve. */
    private ApiResponse dial(ApiCall call) {
        ParsedJoinRequest request = request(call);
        var proof =
                request.proof().orElseThrow(() -> new ProblemException(new Problem.Invalid("nonce", "is required.")));
        var _ = executor.dryRun(call, request.actor(), context -> {
            request.join().checkInvited(context);
            return true;
        });
        JoinCandidate candidate = request.join().joiner();
        List<DialBackTarget> aims = DialBackTarget.at(candidate.roles(), candidate.links(), candidate.ports());
        List<DialResult> results = new ArrayList<>();
        for (var found : dialBack.dial(
                request.join().secretId(), request.join().attempt().from(), aims, proof)) {
            DialBackTarget target = found.aim();
            results.add(new DialResult(
                    target.link().number(), target.link().address(), target.use(), target.port(), found.reached()));
        }
        return ApiResponse.json(new JoinDialledView(results));
    }

    /** Returns every obstacle to the join and, for authorized callers, the masters' addresses to probe. */
    private JoinCheckView preflight(ParsedJoinRequest request, CommandContext context) {
        List<Problem> faults = request.join().faults(context);
        boolean stranger = faults.stream().anyMatch(JoinEndpoint::isAuthFailure);
        clockFault(request).ifPresent(faults::add);
        List<MemberAddress> masters = new ArrayList<>();
        if (!stranger) {
            VersionSkewPolicy.fault(request.version(), context.resources()).ifPresent(faults::add);
            request.memoryFault(context.resources()).ifPresent(faults::add);
            context.resources().list(CoreKinds.NODE).stream()
                    .filter(node -> isDialled(node.spec(), request) && hasStarted(node))
                    .forEach(node -> masters.add(master(node)));
        }
        return new JoinCheckView(
                faults.stream()
                        .map(each -> new Fault(each.code(), each.message()))
                        .toList(),
                masters,
                !stranger && awaits(request, context),
                HostLiterals.text(request.join().attempt().from()));
    }

    /** Every node connects to the masters. Future voters also connect to witnesses. No node connects to itself. */
    private static boolean isDialled(NodeSpec node, ParsedJoinRequest request) {
        boolean votes = request.join().joiner().roles().stream().anyMatch(NodeRole::mayVote);
        return (node.master() || (votes && node.witness()))
                && !node.keyPin().equals(request.join().joiner().keyPin());
    }

    /** A node whose join is under way or was interrupted does not listen yet. */
    private boolean hasStarted(Resource<NodeSpec, NodeStatus> node) {
        return executor.live().quorum().view().member(node.id()).isPresent()
                || node.status()
                        .filter(status -> status.state() != NodeStatus.State.JOINING)
                        .isPresent();
    }

    private static boolean awaits(ParsedJoinRequest request, CommandContext context) {
        return request.join().waiting(context).required();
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

    private static boolean isAuthFailure(Problem fault) {
        return fault instanceof Problem.Unauthenticated || fault instanceof Problem.Forbidden;
    }

    private Optional<Problem> clockFault(ParsedJoinRequest request) {
        Instant now = time.instant();
        Duration offset = Duration.ofMillis(Math.abs(request.clockMillis() - now.toEpochMilli()));
        return offset.compareTo(MAX_CLOCK_OFFSET) <= 0
                ? Optional.empty()
                : Optional.of(new Problem.Conflict(
                        "clock_offset",
                        "This machine's clock does not agree with the cluster's (%s):".formatted(now)
                                + " it is %d s off. Set it and join again. If it is right, see 'covey time show' on a master."
                                        .formatted(offset.toSeconds())));
    }

    /**
     * The result of a dry run of a join.
     *
     * @param source the address that the request came from, which reveals NAT
     */
    record JoinCheckView(List<Fault> faults, List<MemberAddress> masters, boolean approval, String source) {}

    /** A reason why the join would fail. */
    record Fault(String code, String detail) {}

    /** A member that the joining machine must reach. */
    record MemberAddress(
            String name, boolean witness, String address, boolean lost, NodePorts ports, List<NodeLink> links) {}

    /** The results of connecting back to a joining machine. */
    record JoinDialledView(List<DialResult> results) {}

    /** The result for one port. */
    record DialResult(int link, String address, String use, int port, DialBackResult reached) {}
}
