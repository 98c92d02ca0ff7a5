package dev.covey.master.cluster.files;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.RequestSlots;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.FieldChecks;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigWriteRequest;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * REST endpoints for configuration files and their rules. Files often hold credentials and rules run commands as root,
 * so even reading needs the admin role. Thread-safe.
 */
public final class ConfigEndpoints {
    static final String TAG = "config";
    private static final String FILES = ApiEndpoint.SELF + "/config-files";
    private static final String RULES = ApiEndpoint.SELF + "/config-rules";
    private static final String LOCAL_ROOT = "root@";
    private static final QueryParameter PATH =
            QueryParameter.text("path", "A path relative to the root of the configuration files.");
    private static final QueryParameter VERSION = QueryParameter.number(
                    "version", "A version's number, or 'previous'. Default: the current one.")
            .or("previous");

    private final CommandExecutor executor;
    private final ConfigContentCipher cipher;
    private final ConfigWriter writer;

    /** Only administrators get here, and their requests may queue. */
    private final RequestSlots uploads = new RequestSlots(2, Integer.MAX_VALUE, ConfigWriter.BUSY);

    /**
     * Creates the endpoints.
     *
     * @param writeGuard throws while the cluster accepts no changes to files
     */
    public ConfigEndpoints(
            CommandExecutor executor, StoreSealer seals, IdGenerator ids, Clock clock, Runnable writeGuard) {
        this.executor = executor;
        this.cipher = new ConfigContentCipher(seals, ids);
        this.writer = new ConfigWriter(executor, cipher, clock, writeGuard);
    }

    /** Returns the endpoints for administrators and for nodes. */
    public List<ApiEndpoint> endpoints() {
        List<ApiEndpoint> all = new ArrayList<>();
        all.add(reads(
                FILES,
                "Lists all files and directories, or those at and below a path.",
                ConfigFilesView.class,
                this::list,
                PATH));
        all.add(reads(FILES + "/content", "Returns a file.", ConfigContentView.class, this::content, PATH, VERSION));
        all.add(reads(
                FILES + "/history",
                "Lists the retained versions of a file, newest first.",
                ConfigHistoryView.class,
                ConfigEndpoints::history,
                PATH));
        all.add(writes(
                RequestMethod.POST,
                FILES + ":write",
                "Changes a file or directory. Creates missing parent directories.",
                EndpointDoc.Payload.of(ConfigWriteRequest.class),
                this::write));
        all.add(reads(
                RULES,
                "Lists the rules and the results of their commands.",
                ConfigRulesView.class,
                (_, resources) -> ConfigRulesView.of(resources)));
        all.add(writes(
                RequestMethod.POST,
                RULES,
                "Creates or replaces the rule for a path.",
                EndpointDoc.Payload.of(ConfigRuleRequest.class),
                this::setRule));
        all.add(writes(
                RequestMethod.DELETE,
                RULES,
                "Deletes the rule for a path.",
                EndpointDoc.Payload.NONE,
                call -> executor.finish(call, new SetConfigRule(path(call), Optional.empty(), Set.of())),
                PATH));
        all.addAll(new NodeConfigEndpoints(executor, writer, cipher).endpoints());
        return all;
    }

    private <V> ApiEndpoint reads(
            String path,
            String summary,
            Class<V> type,
            BiFunction<ApiCall, Resources, V> view,
            QueryParameter... parameters) {
        return ApiEndpoint.reads(
                path, AccessLevel.ADMIN, EndpointDoc.reads(TAG, summary, type).with(parameters), call -> {
                    ReadResult read = executor.reading(call);
                    return read.mark(ApiResponse.json(view.apply(call, read.resources())));
                });
    }

    private static ApiEndpoint writes(
            RequestMethod method,
            String path,
            String summary,
            EndpointDoc.Payload body,
            EndpointHandler handler,
            QueryParameter... parameters) {
        return ApiEndpoint.writes(
                method,
                path,
                AccessLevel.ADMIN,
                new EndpointDoc(TAG, summary, body, 204, EndpointDoc.Payload.NONE).with(parameters),
                handler);
    }

    private static String path(ApiCall call) {
        return PATH.of(call).orElse("");
    }

    private ConfigFilesView list(ApiCall call, Resources resources) {
        ConfigTree tree = new ConfigTree(resources.view());
        String path = path(call);
        if (!path.isEmpty()) {
            tree.require(ConfigPaths.check(path));
        }
        return new ConfigFilesView(
                tree.entries(path)
                        .filter(entry -> ConfigPaths.contains(path, entry.path()))
                        .toList(),
                tree.head().usedBytes(),
                writer.capacityBytes());
    }

    private ConfigContentView content(ApiCall call, Resources resources) {
        ConfigTree tree = new ConfigTree(resources.view());
        String path = ConfigPaths.check(path(call));
        String version = VERSION.of(call).orElse("");
        FieldChecks.that(version.matches("previous|[0-9]{0,18}"), "version", "a number or 'previous'", version);
        ConfigEntry file = switch (version) {
            case "" -> tree.require(path);
            case "previous" -> tree.previous(path);
            default -> tree.file(path, Long.parseLong(version));
        };
        FieldChecks.require(file.hasContent(), "path", "must name a file, not a directory.");
        return new ConfigContentView(file, Base64.getEncoder().encodeToString(cipher.read(tree, file)));
    }

    private static ConfigHistoryView history(ApiCall call, Resources resources) {
        List<ConfigEntry> versions = new ConfigTree(resources.view()).history(ConfigPaths.check(path(call)));
        if (versions.isEmpty()) {
            throw ConfigTree.missing("history of '" + path(call) + "'");
        }
        return new ConfigHistoryView(versions);
    }

    private ApiResponse write(ApiCall call) {
        CommandActor actor = call.caller().actor();
        String source = actor.name().startsWith(LOCAL_ROOT)
                ? actor.name().substring(LOCAL_ROOT.length())
                : ForwardedHeaders.origin(call.request(), executor.reader().local())
                        .getHostAddress();
        var _ = call.request().body(); // a slow sender must not hold a slot
        try (var _ = uploads.acquire(actor)) {
            return CommandExecutor.withWriteHeaders(
                    ApiResponse.empty(),
                    call,
                    writer.write(call, actor, Optional.empty(), source, call.body(ConfigWriteRequest.class)));
        }
    }

    private ApiResponse setRule(ApiCall call) {
        var request = call.body(ConfigRuleRequest.class);
        return CommandExecutor.withWriteHeaders(ApiResponse.empty(), call, writer.setRule(call, request));
    }

    /**
     * Files and directories, ordered by path.
     *
     * @param capacityBytes 128 MiB, or less if a master or witness has little memory.
     */
    record ConfigFilesView(List<ConfigEntry> items, long usedBytes, long capacityBytes) {}

    /** The versions of one path, newest first. */
    record ConfigHistoryView(List<ConfigEntry> items) {}

    /**
     * One version of a file.
     *
     * @param content In base64.
     */
    record ConfigContentView(ConfigEntry entry, String content) {
        @Override
        public String toString() {
            return entry.path();
        }
    }
}
