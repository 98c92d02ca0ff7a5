package dev.covey.master.cluster.membership.nodes;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.NodeMapping;
import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.membership.masters.LeadershipTransferHandler;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadView;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.function.Function;

/** REST endpoints for nodes, the machines of the cluster. */
public final class NodeEndpoints {

    private static final String TAG = "nodes";
    private static final String ALL = SELF + "/nodes";
    private static final String ONE = ALL + "/{node}";
    private static final QueryParameter FORCE =
            QueryParameter.flag("force", "Accepts that the cluster survives fewer losses.");
    private static final QueryParameter COMPROMISED = QueryParameter.flag(
            "compromised",
            "Removes it even if it has instances or volumes, and starts an operation that orders new certificates"
                    + " for its domains and logs the secrets that you must replace.");

    private final CommandExecutor executor;
    private final KindEndpoints kinds;
    private final SshConnectHandler handler;
    private final LeadershipTransferHandler transfer;
    private final CompromiseResponse response;
    private final NodeWorkloads workloads;

    /** Creates the endpoints. */
    public NodeEndpoints(
            CommandExecutor executor,
            KindEndpoints kinds,
            SshConnectHandler handler,
            LeadershipTransferHandler transfer,
            CompromiseResponse response,
            NodeWorkloads workloads) {
        this.executor = executor;
        this.kinds = kinds;
        this.handler = handler;
        this.transfer = transfer;
        this.response = response;
        this.workloads = workloads;
    }

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return kinds.of(
                declare(),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ALL,
                        AccessLevel.ADMIN,
                        new EndpointDoc(
                                TAG,
                                "Adds a server to the cluster over SSH.",
                                EndpointDoc.Payload.of(SshConnectHandler.ConnectNodeRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        handler::connect),
                ApiEndpoint.writes(
                        RequestMethod.DELETE,
                        ONE,
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Permanently removes a node and its inbounds.")
                                .with(FORCE)
                                .with(COMPROMISED)
                                .orOperation()
                                .conditional(),
                        this::delete),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        ONE + ":makeMaster",
                        AccessLevel.ADMIN,
                        EndpointDoc.reads(
                                        TAG,
                                        "Makes a standby the active master (200, Node). For a worker,"
                                                + " starts a swap that waits for its confirmation code (202,"
                                                + " Operation).",
                                        NodeView.class)
                                .orOperation(),
                        transfer::makeMaster),
                ApiEndpoint.reads(
                        ONE + "/workloads",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(
                                TAG,
                                "Lists what a node runs, and what each operation on the node does to it.",
                                WorkloadView.class),
                        this::listWorkloads),
                ApiEndpoint.reads(
                        ONE + "/claims",
                        AccessLevel.VIEWER,
                        EndpointDoc.lists(
                                TAG, "Lists what the ports and addresses of a node are used for.", ClaimView.class),
                        this::listClaims));
    }

    /** Removal is not among these writes: its check of the quorum holds for one node at a time. */
    private ResourceKind<NodeSpec, NodeStatus> declare() {
        return ResourceKind.of(CoreKinds.NODE, NodeView.class, NodeView::of)
                .live()
                .updates(new NodeMapping(workloads).rules())
                .write(
                        new Verb(
                                "drain",
                                "Drains a node: it gets no new users, and its movable instances are rescheduled.",
                                "is drained",
                                "",
                                false),
                        set(NodeSpec.Availability.DRAINED))
                .write(
                        new Verb("maintenance", "Puts a node into maintenance.", "is in maintenance", "", false),
                        set(NodeSpec.Availability.MAINTENANCE))
                .write(
                        new Verb(
                                "resume",
                                "Returns a node to service after draining or maintenance.",
                                "is back in service",
                                "",
                                false),
                        set(NodeSpec.Availability.ACTIVE))
                .columns(
                        "Manages the cluster's nodes.",
                        Column.of("State", "status", "{state}[ since {since:date}]"),
                        Column.of("Why", "status.why"),
                        Column.of("Slow", "slow"),
                        Column.of("Warnings", "status.warnings"),
                        Column.of("Availability", "availability"),
                        Column.text("Roles", "{roles}[ ({active:active master/})][, {voter:votes/}]"),
                        Column.of("Purposes", "purposes").detail(),
                        Column.of("Stands in after", "standInSeconds", ValueFormat.SECONDS)
                                .detail(),
                        Column.of("Zone", "zone"),
                        Column.of("Address", "publicAddress"),
                        Column.of("Links", "links", "link{number} {address}"),
                        Column.of("Ports", "ports", "HTTPS {https}, agents {agents}, Raft {raft}"),
                        Column.of("Version", "status.version"),
                        Column.text("CPU", "{live.cpu:percent}"),
                        Column.of("Memory", "live", "{memoryUsedBytes:traffic} of {memoryTotalBytes:traffic}"),
                        Column.of("Disk", "live", "{diskUsedBytes:traffic} of {diskTotalBytes:traffic}"),
                        Column.of(
                                "Network", "live", "{rxBytesPerSecond:traffic}/s in, {txBytesPerSecond:traffic}/s out"),
                        Column.of("Online", "live.online"),
                        Column.text("Traffic", "{trafficBytes:traffic}, multiplier {coefficientMilli:cores}"),
                        Column.text(
                                        "Traffic quota",
                                        "[{trafficQuotaUsage.usedBytes:traffic} of {trafficQuotaBytes:traffic} until {trafficQuotaUsage.resetsAt:date}"
                                                + ", reset day {trafficResetDay}, direction {trafficDirection}]"
                                                + "[, counted on {trafficQuotaUsage.networkInterface}]")
                                .detail(),
                        Column.of(
                                "Virtual machines",
                                "machines",
                                "{accelerator}[, QEMU {version}][, {uefi:UEFI/}][, bridges {bridges}]"),
                        Column.of("Key", "keyPin"));
    }

    private ApiResponse listClaims(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resources resources = result.resources();
        var all = ClaimView.on(
                resources, resources.find(CoreKinds.NODE, call.variable("node")).id());
        return result.mark(ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, all), resources.view().revision())));
    }

    private ApiResponse listWorkloads(ApiCall call) {
        ReadResult result = executor.reading(call);
        Resources resources = result.resources();
        var all = workloads.on(
                resources,
                List.of(resources.find(CoreKinds.NODE, call.variable("node")).id()));
        return result.mark(ApiResponse.json(new ResourceList<>(
                ListHandler.select(call, all), resources.view().revision())));
    }

    private Function<WriteRequest, Command> set(NodeSpec.Availability availability) {
        return write -> new NodeMapping(workloads).setAvailability(write.target(), availability);
    }

    private ApiResponse delete(ApiCall call) {
        String node = call.variable("node");
        if (call.isDryRun()) {
            ReadResult result = executor.reading(call);
            var planner = new DeletionPlanner(result.resources(), executor.live(), workloads);
            var found = result.resources().find(CoreKinds.NODE, node);
            PlanView plan = COMPROMISED.isSet(call) ? planner.compromised(found, response) : planner.node(found);
            List<String> losses = executor.dryRun(
                    call,
                    call.caller().actor(),
                    context -> context.dataLoss()
                            .losses(
                                    context.resources(),
                                    context.newTransaction().delete(found).changes()));
            return result.mark(ApiResponse.json(plan.destroying(losses)));
        }
        transfer.checkRemovable(node, FORCE.isSet(call));
        return COMPROMISED.isSet(call)
                ? executor.accept(call, response.after(new DeleteNode(node, call.ifMatch(), true, workloads)))
                : executor.finish(call, new DeleteNode(node, call.ifMatch(), workloads));
    }
}
