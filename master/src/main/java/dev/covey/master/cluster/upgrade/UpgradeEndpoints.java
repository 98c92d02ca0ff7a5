package dev.covey.master.cluster.upgrade;

import dev.covey.master.cluster.workloads.NodeWorkloads;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.BlobChunks;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.master.platform.operations.OperationView;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.quorum.QuorumView;
import dev.covey.wire.v1.UpgradeReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** REST endpoints that show versions, plan and start upgrades, and raise the feature level. */
public record UpgradeEndpoints(
        CommandExecutor executor,
        NodeUpgradeClient nodes,
        ReleaseRepository releases,
        IdGenerator ids,
        NodeWorkloads workloads) {
    /** The path of the cluster's versions and feature level. */
    public static final String PATH = ApiEndpoint.SELF + "/upgrade";

    /** The path from which nodes download a package, followed by its digest. */
    public static final String PACKAGES = "/v1/upgrade-packages/";

    private static final String TAG = "upgrade";

    /** Returns the endpoints. */
    public List<ApiEndpoint> endpoints() {
        return List.of(
                ApiEndpoint.reads(
                        PATH,
                        AccessLevel.MEMBER,
                        EndpointDoc.reads(TAG, "Returns the nodes' versions and the feature level.", UpgradeView.class),
                        this::show),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":plan",
                        AccessLevel.ADMIN,
                        EndpointDoc.takes(
                                        TAG,
                                        "Returns what an upgrade would do.",
                                        UpgradeRequest.class,
                                        UpgradePlanView.class)
                                .withoutPlan(),
                        call -> ApiResponse.json(planner(call).plan())),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH,
                        AccessLevel.ADMIN,
                        new EndpointDoc(
                                TAG,
                                "Starts a rolling upgrade or downgrade.",
                                EndpointDoc.Payload.of(UpgradeRequest.class),
                                202,
                                EndpointDoc.Payload.of(OperationView.class)),
                        this::start),
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        PATH + ":finalize",
                        AccessLevel.ADMIN,
                        EndpointDoc.noContent(TAG, "Raises the feature level. This cannot be undone."),
                        call -> executor.finish(call, new FinalizeUpgrade())),
                ApiEndpoint.reads(
                        PACKAGES + "{digest}",
                        AccessLevel.MEMBER,
                        EndpointDoc.reads(TAG, "Returns a chunk of a package to a node.", "application/octet-stream")
                                .with(BlobChunks.OFFSET)
                                .forNodes(),
                        call -> BlobChunks.download(call, executor.reader(), releases.downloads())));
    }

    private ApiResponse show(ApiCall call) {
        ReadResult result = executor.reading(call);
        UpgradeState state = new UpgradeState(result.resources());
        QuorumView quorum = executor.live().quorum().view();
        List<NodeVersion> items = state.nodes().stream()
                .sorted(UpgradeRole.order(quorum))
                .map(node -> new NodeVersion(
                        node.name(), UpgradeRole.of(node, quorum), UpgradeState.state(node), state.version(node)))
                .toList();
        FeatureLevel level = state.level();
        Optional<NextFeatureLevel> next = Optional.of(FeatureLevel.latest())
                .filter(latest -> latest.number() > level.number())
                .map(latest -> new NextFeatureLevel(
                        latest.number(), latest.minVersion().toString(), latest.features(), state.outdated()));
        Optional<String> source = call.authenticatedCaller().flatMap(_ -> defaultSource(Optional.empty(), state));
        return result.mark(ApiResponse.json(new UpgradeView(
                items,
                level.number(),
                level.minVersion().toString(),
                next,
                source,
                state.running().findFirst())));
    }

    private UpgradePlanner planner(ApiCall call) {
        UpgradeRequest request = call.body(UpgradeRequest.class);
        UpgradeState state = new UpgradeState(executor.reading(call).resources());
        Optional<String> source = request.goesBack()
                ? request.source()
                : request.source().or(() -> defaultSource(request.version(), state));
        FieldChecks.require(
                request.goesBack() || source.isPresent(),
                "source",
                "is required: a directory, a URL or an apt repository. Or install a newer package on all masters.");
        var release = source.map(text -> releases.find(text, request.version().flatMap(ReleaseVersion::parse)));
        List<String> ready = state.nodes().stream()
                .filter(node -> UpgradeState.state(node) == NodeStatus.State.READY)
                .map(Resource::id)
                .toList();
        Map<String, UpgradeReport> reports = nodes.survey(ready);
        return new UpgradePlanner(request, state, executor.live().quorum().view(), reports, release, workloads);
    }

    /** A package that apt has delivered comes first, unless all nodes have it or one is already past it. */
    private Optional<String> defaultSource(Optional<String> version, UpgradeState state) {
        List<ReleaseVersion> running = state.nodes().stream()
                .flatMap(node -> ReleaseVersion.parse(state.version(node)).stream())
                .toList();
        return releases.packagedVersion()
                .filter(packaged -> version.flatMap(ReleaseVersion::parse)
                        .map(packaged::equals)
                        .orElse(true))
                .filter(packaged -> running.stream().noneMatch(packaged::isBefore))
                .filter(packaged ->
                        state.source().isEmpty() || !running.stream().allMatch(packaged::equals))
                .map(_ -> ReleaseRepository.PACKAGE)
                .or(state::source);
    }

    private ApiResponse start(ApiCall call) {
        UpgradePlanner planner = planner(call);
        UpgradePlanView plan = planner.plan();
        if (!plan.obstacles().isEmpty()) {
            throw CommandPreconditions.conflict(
                    "upgrade_blocked", plan.obstacles().getFirst());
        }
        UpgradeRequest request = planner.request();
        UpgradeTarget target = new UpgradeTarget(
                plan.version(),
                planner.release().map(ReleaseRepository.Release::packages).orElse(Map.of()),
                plan.steps().stream().map(UpgradePlanView.UpgradeStep::node).toList(),
                request.timeoutSeconds());
        return executor.accept(
                call, new StartUpgrade(ids.id(), target, request.source().filter(_ -> !request.goesBack())));
    }

    /**
     * The versions in the cluster.
     *
     * @param items The nodes, in the order of an upgrade.
     * @param minVersion The oldest version that the feature level allows.
     * @param source The source that an upgrade takes by default.
     * @param operation The id of the running upgrade.
     */
    record UpgradeView(
            List<NodeVersion> items,
            int featureLevel,
            String minVersion,
            @OmittedIfEmpty Optional<NextFeatureLevel> next,
            @OmittedIfEmpty Optional<String> source,
            @OmittedIfEmpty Optional<String> operation) {}

    /** The version that a node last reported. */
    record NodeVersion(String name, UpgradeRole role, NodeStatus.State state, String version) {}

    /**
     * A feature level that the cluster has not reached.
     *
     * @param waitingFor The nodes that must be upgraded first.
     */
    record NextFeatureLevel(int level, String minVersion, String features, List<String> waitingFor) {}
}
