package dev.covey.master.cluster.membership.nodes;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.cluster.membership.masters.AddMaster;
import dev.covey.master.cluster.membership.masters.RemoveMaster;
import dev.covey.master.cluster.membership.masters.VoterRemovalCheck;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.quorum.QuorumMembership;
import java.util.List;

/** REST endpoints that promote workers to masters and demote masters to workers. */
public final class MasterRoleEndpoints {

    private static final String TAG = "masters";
    private static final String ALL = SELF + "/masters";
    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Accepts that the cluster survives fewer losses.");

    private final CommandExecutor executor;
    private final QuorumMembership quorum;
    private final NodeWorkloads workloads;

    /** Creates the endpoints. */
    public MasterRoleEndpoints(CommandExecutor executor, QuorumMembership quorum, NodeWorkloads workloads) {
        this.executor = executor;
        this.quorum = quorum;
        this.workloads = workloads;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(TAG, "Promotes a node to master.", AddMasterRequest.class, NodeView.class),
                        this::add),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ALL + "/{node}",
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Demotes a master to worker.")
                                .with(FORCE),
                        this::remove));
    }

    private ApiResponse add(ApiCall call) {
        var body = call.body(AddMasterRequest.class);
        String node = body.node();
        return executor.change(call, new AddMaster(node, ""));
    }

    private ApiResponse remove(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resource<NodeSpec, NodeStatus> node = result.resources().find(CoreKinds.NODE, call.variable("node"));
        RemoveMaster.mustBeNoWitness(node);
        if (call.isDryRun()) {
            DeletionPlanner plans = new DeletionPlanner(result.resources(), executor.live(), workloads);
            return result.mark(ApiResponse.json(plans.master(node)));
        }
        new VoterRemovalCheck(quorum.view(), result.resources()).check(node, FORCE.isSet(call));
        return executor.finish(call, new RemoveMaster(node.id(), ""));
    }

    /**
     * The request to add the master.
     *
     * @param node Name or id of a worker.
     */
    record AddMasterRequest(String node) {}
}
