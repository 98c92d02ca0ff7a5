package dev.covey.master.cluster.files;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.RequestSlots;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigProtocol;
import dev.covey.model.json.Json;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Serves the {@link ConfigProtocol} to nodes. It identifies a node only by its client certificate. */
final class NodeConfigEndpoints {
    private static final String JSON = "application/json";
    private static final String JSON_LINES = "application/jsonl";
    private static final String BINARY = "application/octet-stream";
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    private final CommandExecutor executor;
    private final ConfigWriter writer;
    private final ConfigContentCipher cipher;
    private final RequestSlots uploads = new RequestSlots(4, 2, ConfigWriter.BUSY);
    private final RequestSlots downloads = new RequestSlots(8, 2, ConfigWriter.BUSY);

    NodeConfigEndpoints(CommandExecutor executor, ConfigWriter writer, ConfigContentCipher cipher) {
        this.executor = executor;
        this.writer = writer;
        this.cipher = cipher;
    }

    List<ApiEndpoint> endpoints() {
        return List.of(
                endpoint(ConfigProtocol.SYNC, "lists changed files.", JSON_LINES, this::sync),
                endpoint(ConfigProtocol.READ, "returns a file's content.", BINARY, this::read),
                endpoint(ConfigProtocol.WRITE, "changes a file.", JSON, this::write),
                endpoint(ConfigProtocol.REPORT, "records the results of on-change commands.", JSON, this::report));
    }

    private ApiEndpoint endpoint(
            String path,
            String summary,
            String type,
            BiFunction<ApiCall, Resource<NodeSpec, NodeStatus>, ApiResponse> handler) {
        return ApiEndpoint.queries(
                path,
                AccessLevel.PUBLIC,
                new EndpointDoc(
                                ConfigEndpoints.TAG,
                                "For nodes: " + summary,
                                EndpointDoc.Payload.of(JSON),
                                200,
                                EndpointDoc.Payload.of(type))
                        .forNodes(),
                call -> handler.apply(call, authenticate(call.request())));
    }

    private Resource<NodeSpec, NodeStatus> authenticate(ApiRequest request) {
        var node = ForwardedHeaders.node(request, executor.reader().local());
        if (node.isEmpty()) {
            throw new ProblemException(new Problem.Forbidden(
                    "not_a_member", "This request requires the certificate of a node of this cluster."));
        }
        request.markAuthenticated();
        requireActive(executor.live().leadership().leadershipState().isActive());
        return node.get();
    }

    private static void requireActive(boolean active) {
        if (!active) {
            throw new ProblemException(
                    new Problem.Unavailable("This master is not active or has no quorum.", Duration.ofSeconds(1)));
        }
    }

    private ApiResponse sync(ApiCall call, Resource<NodeSpec, NodeStatus> node) {
        var request = call.body(ConfigProtocol.Sync.class);
        ReadResult read = executor.reader().within(CONFIRM_TIMEOUT);
        requireActive(read.confirmed());
        ConfigTree tree = new ConfigTree(read.resources().view());
        request.writePath().ifPresent(path -> {
            writer.requireWritable();
            tree.policy().requireWrite(node.spec(), ConfigPaths.check(path));
        });
        return ApiResponse.stream(JSON_LINES, out -> {
            try (var _ = downloads.acquire(node.id())) {
                sendUpdate(tree, node, request.after(), new BufferedOutputStream(out));
            }
        });
    }

    private void sendUpdate(
            ConfigTree tree, Resource<NodeSpec, NodeStatus> node, ConfigProtocol.Position after, OutputStream out)
            throws IOException {
        ConfigPolicy policy = tree.policy();
        ConfigTree.Head head = tree.head();
        // A restore reuses versions, and a new role or rule changes what the node may see.
        String scope = Sha256Digests.hex(
                tree.view().incarnation() + (node.spec().master() ? "" : Json.text(policy.hiddenPaths())));
        boolean full =
                !scope.equals(after.scope()) || after.version() < head.floor() || after.version() > head.version();
        List<String> paths = (full ? tree.paths() : tree.pathsChangedAfter(after.version()))
                .filter(path -> policy.mayRead(node.spec(), path))
                .toList();
        out.write(Json.bytes(new ConfigProtocol.Update(
                new ConfigProtocol.Position(scope, head.version()),
                full,
                paths.size(),
                policy.hooks(node),
                writer.capacityBytes())));
        for (String path : paths) {
            out.write('\n');
            out.write(Json.bytes(new ConfigProtocol.Change(path, tree.entry(path))));
        }
        out.flush();
    }

    private ApiResponse read(ApiCall call, Resource<NodeSpec, NodeStatus> node) {
        var request = call.body(ConfigProtocol.Read.class);
        ConfigTree tree = new ConfigTree(executor.reader().local().view());
        if (!tree.policy().mayRead(node.spec(), ConfigPaths.check(request.path()))) {
            throw ConfigTree.missing("file '" + request.path() + "'");
        }
        ConfigEntry file = tree.file(request.path(), request.version());
        return ApiResponse.stream(BINARY, out -> {
            try (var _ = downloads.acquire(node.id())) {
                out.write(cipher.read(tree, file));
            }
        });
    }

    private ApiResponse write(ApiCall call, Resource<NodeSpec, NodeStatus> node) {
        try (var _ = uploads.acquire(node.id())) {
            var request = call.body(ConfigProtocol.Write.class);
            ConfigPolicy policy = new ConfigTree(executor.reader().local().view()).policy();
            if (request.placeholder().orElse(false)
                    && policy.hasCommand(request.change().path())) {
                throw new ProblemException(
                        new Problem.Conflict(ConfigProtocol.HAS_RULE, "A rule's command covers this path."));
            }
            return committed(writer.write(
                    call, actor(request.user(), node), Optional.of(node.spec()), node.name(), request.change()));
        }
    }

    private ApiResponse report(ApiCall call, Resource<NodeSpec, NodeStatus> node) {
        return committed(executor.execute(
                call, actor("agent", node), new RecordHookResults(node, call.body(ConfigProtocol.Report.class))));
    }

    private static CommandActor actor(String user, Resource<NodeSpec, NodeStatus> node) {
        return new CommandActor(user + "@" + node.name(), AccessRole.VIEWER);
    }

    private static ApiResponse committed(CommandResult result) {
        return ApiResponse.json(Json.object().put("revision", result.revision()));
    }
}
