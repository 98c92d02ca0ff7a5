package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.membership.ObservedNode;
import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.cluster.workloads.WorkloadOutcomes;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.IntRange;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.PluralForms;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.v1.RebootReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** The REST endpoint that plans and starts a {@link RebootJob}. */
public record RebootEndpoint(
        CommandExecutor executor, NodeRebootClient nodes, IdGenerator ids, NodeWorkloads workloads) {

    private static final int DEFAULT_TIMEOUT_SECONDS = 30 * 60;
    private static final int MAX_CONCURRENT = 200;

    /**
     * The request to reboot machines.
     *
     * @param nodes The nodes to reboot. Give this or {@code all}.
     * @param all Reboot all nodes, except those that are instances of elastic clusters.
     * @param skip Not these nodes.
     * @param update Install the distribution's updates on each machine first.
     * @param ifNeeded Reboot only the machines on which an installed update waits for that.
     * @param nodeTimeoutSeconds How long a node may take to shut down and return, and its workloads after that.
     *     Defaults to 1800.
     */
    record RebootRequest(
            Optional<List<String>> nodes,
            Optional<Boolean> all,
            Optional<List<String>> skip,
            Optional<Boolean> update,
            Optional<Boolean> ifNeeded,
            @IntRange(min = 10, max = 86_400) Optional<Integer> nodeTimeoutSeconds) {
        RebootRequest {
            FieldChecks.require(
                    nodes.filter(names -> !names.isEmpty()).isPresent() != all.orElse(false),
                    "nodes",
                    "must name the nodes to reboot, unless you ask for all. Give only one of the two.");
        }
    }

    /** Returns the endpoint. */
    public ApiEndpoint endpoint() {
        return ApiEndpoint.writes(
                RequestMethod.POST,
                ApiEndpoint.SELF + "/nodes:reboot",
                AccessLevel.ADMIN,
                new EndpointDoc(
                        "nodes",
                        "Reboots machines one at a time, and optionally installs their updates first.",
                        EndpointDoc.Payload.of(RebootRequest.class),
                        202,
                        EndpointDoc.Payload.of(OperationView.class)),
                this::start);
    }

    private ApiResponse start(ApiCall call) {
        RebootRequest request = call.body(RebootRequest.class);
        Resources resources = executor.reading(call).resources().complete();
        QuorumView quorum = executor.live().quorum().view();
        Set<String> named = ids(resources, request.nodes());
        Set<String> skipped = ids(resources, request.skip());
        var chosen = new UpgradeState(resources)
                .nodes().stream()
                        .filter(node -> named.isEmpty()
                                ? !node.meta().labels().containsKey(NodeSpec.INSTANCE_LABEL)
                                : named.contains(node.id()))
                        .filter(node -> !skipped.contains(node.id()))
                        .sorted(UpgradeRole.order(quorum))
                        .toList();
        FieldChecks.require(!chosen.isEmpty(), "skip", "leaves no node to reboot.");
        var options = new RebootJob.Parameters(
                chosen.size(),
                request.update().orElse(false),
                request.ifNeeded().orElse(false),
                request.nodeTimeoutSeconds().orElse(DEFAULT_TIMEOUT_SECONDS));
        List<String> effects = new ArrayList<>(chosen.stream()
                .gather(Gatherers.mapConcurrent(MAX_CONCURRENT, node -> step(node, options, quorum)))
                .toList());
        if (quorum.voters().size() < 3
                && chosen.stream().anyMatch(node -> node.spec().mayVote())) {
            effects.add(
                    "With fewer than three votes, the API is unavailable while a master reboots. The operation goes on afterwards.");
        }
        List<String> order = chosen.stream().map(Resource::id).toList();
        if (options.ifNeeded()) {
            effects.add("What follows applies only to the nodes that do reboot.");
        }
        effects.addAll(workloads.describe(resources, order, WorkloadOutcomes::reboot));
        if (order.stream()
                .anyMatch(node -> workloads
                        .ask(product -> product.displacedByReboot(resources, node))
                        .findAny()
                        .isPresent())) {
            effects.add("Singletons that have migrated return before the next node reboots.");
        }
        String subject = chosen.size() == 1 ? chosen.getFirst().name() : PluralForms.count(chosen.size(), "node");
        return executor.accept(
                call, new StartReboot(new StartOperation(ids.id(), RebootJob.TYPE, subject, options), order, effects));
    }

    private static Set<String> ids(Resources resources, Optional<List<String>> names) {
        return names.orElse(List.of()).stream()
                .map(name -> resources.find(CoreKinds.NODE, name).id())
                .collect(Collectors.toSet());
    }

    /** Returns the node's line of the plan, or throws if it cannot reboot. */
    private String step(Resource<NodeSpec, NodeStatus> node, RebootJob.Parameters options, QuorumView quorum) {
        if (UpgradeState.state(node) != NodeStatus.State.READY) {
            throw blocked(node, "It is not ready.");
        }
        if (!RollingRestart.mayRestart(quorum, node.id())) {
            throw blocked(node, "The cluster would lose its quorum, because another master is down.");
        }
        RebootReport report;
        try {
            report = nodes.report(node.id());
        } catch (ProblemException e) {
            throw blocked(node, ObservedNode.cut(e.problem().message()));
        }
        boolean reboots = report.getNeeded() || !options.ifNeeded();
        String action = options.update()
                ? reboots ? "installs its updates and reboots" : "installs its updates, and reboots if they need that"
                : reboots ? "reboots" : "needs no reboot";
        return "Node '%s' %s.".formatted(node.name(), action);
    }

    private static ProblemException blocked(Resource<?, ?> node, String why) {
        return CommandPreconditions.conflict(
                "reboot_blocked",
                "Cannot reboot node '%s'. %s Repair that, or leave it out (--skip).".formatted(node.name(), why));
    }

    record StartReboot(StartOperation start, List<String> order, List<String> effects) implements Command {
        @Override
        public Kind kind() {
            return CoreKinds.OPERATION;
        }

        @Override
        public String verb() {
            return "start";
        }

        @Override
        public CommandPlan plan(CommandContext context) {
            new UpgradeState(context.resources()).requireIdle(start.id());
            CommandPlan plan = start.plan(context);
            plan.builder()
                    .expectUnchanged(Key.specPrefix(CoreKinds.OPERATION))
                    .put(RebootProgress.ROW, new RebootProgress(start.id(), order));
            return plan.withEffects(effects);
        }
    }
}
