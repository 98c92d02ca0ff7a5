package dev.covey.master.cluster.membership.nodes;

import static dev.covey.master.platform.api.ApiEndpoint.SELF;

import dev.covey.master.cluster.membership.ChangeNode;
import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.NodeInput;
import dev.covey.master.cluster.membership.NodeInputParser;
import dev.covey.master.cluster.membership.NodeView;
import dev.covey.master.cluster.membership.join.SshConnectHandler;
import dev.covey.master.cluster.membership.masters.LeadershipTransferHandler;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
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
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.KindEndpoints;
import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.Resource;
import dev.covey.model.ShellWords;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodePurpose;
import dev.covey.model.cluster.nodes.NodeRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
                .write("update", "Updates a node.", UpdateNodeRequest.class, this::update)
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
        return write -> change(write.target(), NodeInput.of(availability));
    }

    /** Returns a change whose plan says what happens to the workloads, if it takes the node out of service. */
    private Command change(String node, NodeInput input) {
        Command change = new ChangeNode(node, input, workloads);
        if (input.availability().orElse(NodeSpec.Availability.ACTIVE) == NodeSpec.Availability.ACTIVE) {
            return change;
        }
        return new KindCommand(change.kind(), change.verb(), context -> {
            CommandPlan plan = change.plan(context);
            return plan.withEffects(workloads.describe(
                    context.resources(), List.of(plan.subject().id()), WorkloadOutcomes::drain));
        });
    }

    private Command update(WriteRequest write) {
        var body = write.body(UpdateNodeRequest.class);
        NodeInput input = new NodeInput(
                body.name(),
                body.zone(),
                body.links().map(NodeInputParser::links),
                body.publicAddress(),
                body.coefficientMilli(),
                body.availability(),
                body.standInSeconds(),
                body.purposes().map(NodePurpose::checked),
                new LabelPatch(body.labels()));
        Optional<String> role = body.role();
        role.ifPresent(roleNames -> keepsRole(write.target(), roleNames));
        return change(write.target(), input);
    }

    /** Rejects role changes, which go through {@link MasterRoleEndpoints}. */
    private void keepsRole(String target, String roleNames) {
        Resource<NodeSpec, NodeStatus> node = executor.reader().local().find(CoreKinds.NODE, target);
        Set<NodeRole> roles = NodeInputParser.roles(Optional.of(roleNames));
        if (!roles.equals(node.spec().roles())) {
            String name = node.name();
            throw CommandPreconditions.conflict(
                    "role_fixed",
                    "Cannot change the role of node '%s' from %s to %s with an update."
                                    .formatted(
                                            name,
                                            NodeInputParser.roleNames(
                                                    node.spec().roles()),
                                            NodeInputParser.roleNames(roles))
                            + way(name, node.spec().roles(), roles));
        }
    }

    private static String way(String node, Set<NodeRole> from, Set<NodeRole> to) {
        String name = ShellWords.lastArgument(node);
        if (to.equals(Set.of(NodeRole.MASTER, NodeRole.WORKER)) && !from.contains(NodeRole.WITNESS)) {
            return " Use 'covey master add %s'.".formatted(name);
        }
        if (to.equals(Set.of(NodeRole.WORKER)) && from.contains(NodeRole.MASTER)) {
            return " Use 'covey master remove %s'.".formatted(name);
        }
        return " Remove it with 'covey node remove %s', then let its machine join".formatted(name)
                + " again with a join string from 'covey join-info --role %s'."
                        .formatted(NodeInputParser.roleNames(to));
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

    /**
     * The request to update the node.
     *
     * @param name A new name.
     * @param zone Its failure domain; empty for none.
     * @param links The addresses at which other nodes reach it.
     * @param publicAddress The address that VPN users connect to.
     * @param coefficientMilli Weight of its traffic in thousandths: 2000 counts it twice.
     * @param availability Whether it takes users and instances.
     * @param standInSeconds 10 or more: how long another master must be lost before this worker takes its place. 0:
     *     never.
     * @param purposes What it may be given as a worker. One that is in use cannot be removed.
     * @param labels Labels to set; null removes one.
     * @param role Must be its present role; other operations change that.
     */
    record UpdateNodeRequest(
            Optional<String> name,
            @RequestOption(label = "ZONE") Optional<String> zone,
            Optional<List<NodeInputParser.NodeLinkRequest>> links,
            @RequestOption(label = "HOST") Optional<String> publicAddress,

            @RequestOption(
                    name = "--coefficient",
                    format = ValueFormat.CORES,
                    description = "Traffic multiplier: 1 counts traffic once, 2 twice, 0 not at all.")
            @IntRange(min = 0, max = 1_000_000)
            Optional<Integer> coefficientMilli,

            Optional<NodeSpec.Availability> availability,

            @RequestOption(
                    name = "--stand-in",
                    format = ValueFormat.SECONDS,
                    description = "Promote this worker when a master has been lost for this long, such as 10m."
                            + " 0s turns it off.")
            @IntRange(min = 0, max = NodeSpec.MAX_STAND_IN)
            Optional<Integer> standInSeconds,

            @RequestOption(
                    label = "LIST",
                    description = "What this worker may be given: any of vpn,instances,balancer.")
            Optional<List<NodePurpose>> purposes,

            Map<String, Optional<String>> labels,
            @RequestOption(label = "ROLE") Optional<String> role) {}
}
