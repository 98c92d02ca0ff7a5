package dev.covey.master.cluster.membership.nodes;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.masters.LeadershipTransferHandler;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;

/**
 * Serves {@code POST /v1/leave}, with which a node removes itself. The node must call the active master directly,
 * because it authenticates by client certificate, which forwarding would replace.
 */
public final class LeaveEndpoint {

    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Accepts that the cluster survives fewer losses.");

    private static final QueryParameter STOPPED =
            QueryParameter.flag("stopped", "Says that the node does not run on the calling machine.");

    private final CommandExecutor executor;
    private final LeadershipTransferHandler transfer;
    private final NodeWorkloads workloads;

    /** Creates the endpoints. */
    public LeaveEndpoint(CommandExecutor executor, LeadershipTransferHandler transfer, NodeWorkloads workloads) {
        this.executor = executor;
        this.transfer = transfer;
        this.workloads = workloads;
    }

    /** Returns the endpoint. */
    public List<ApiEndpoint> endpoints() {
        return List.of(ApiEndpoint.writes(
                RequestMethod.POST,
                "/v1/leave",
                AccessLevel.PUBLIC,
                EndpointDoc.noContent("join", "Removes the calling node, identified by its client certificate.")
                        .with(FORCE)
                        .with(STOPPED)
                        .forNodes(),
                this::leave));
    }

    private ApiResponse leave(ApiCall call) {
        if (ForwardedHeaders.is(call.request())) {
            throw new ProblemException(new Problem.Unavailable(
                    "This master is not the active one. Send the request to the active master.",
                    Duration.ofSeconds(1)));
        }
        Resource<NodeSpec, NodeStatus> node =
                ForwardedHeaders.node(call.request(), executor.reader().local()).orElseThrow(LeaveEndpoint::stranger);
        if (STOPPED.isSet(call) && executor.live().metrics().latest(node.id()).isPresent()) {
            throw CommandPreconditions.conflict(
                    "runs_elsewhere",
                    "Node '%s' is connected, but does not run on this machine. If this is a copy of its disk, leaving would remove the original: run 'covey uninstall' here. If it has just stopped here, try again."
                            .formatted(node.name()));
        }
        transfer.checkRemovable(node.id(), FORCE.isSet(call));
        CommandActor actor = new CommandActor("node:" + node.name(), AccessRole.ADMIN);
        CommandResult result =
                executor.execute(call, actor, new DeleteNode(node.id(), OptionalLong.empty(), workloads));
        return CommandExecutor.withWriteHeaders(ApiResponse.empty(), call, result);
    }

    private static ProblemException stranger() {
        return new ProblemException(new Problem.Forbidden(
                "not_a_member",
                "This request requires the certificate of a node of this cluster. If the node was removed"
                        + " already, 'covey uninstall' is enough."));
    }
}
