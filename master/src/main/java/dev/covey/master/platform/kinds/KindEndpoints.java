package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.EndpointHandler;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.ReadResult;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreview;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Kind;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Turns the declarations of kinds into endpoints. Thread-safe. */
public final class KindEndpoints {

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final BulkHandler bulk;
    private final Map<Kind, ResourceKind<?, ?>> declared = new ConcurrentSkipListMap<>();

    /** Creates the one instance that a master needs. */
    public KindEndpoints(CommandExecutor executor, ListHandler lists, CommandRunner commands, Clock clock) {
        this.executor = executor;
        this.lists = lists;
        this.bulk = new BulkHandler(executor, commands, clock);
    }

    /** Returns the endpoints of a kind, below {@code /v1/clusters/self}, followed by its hand-written ones. */
    public List<ApiEndpoint> of(ResourceKind<?, ?> kind, ApiEndpoint... more) {
        declared.put(kind.kind(), kind);
        String plural = kind.kind().plural();
        String all = ApiEndpoint.SELF + "/" + plural;
        String one = all + "/{" + noun(kind) + "}";
        List<ApiEndpoint> endpoints = new ArrayList<>();
        String order = kind.kind().named() ? ", by name" : "";
        endpoints.add(read(
                kind,
                all,
                EndpointDoc.pages(plural, "Lists %s%s.".formatted(plural, order), kind.view()),
                call -> lists.of(call, kind.kind())));
        endpoints.add(read(
                kind,
                one,
                EndpointDoc.reads(
                        plural, "Returns one %s.".formatted(kind.kind().word()), kind.view()),
                call -> get(kind, call)));
        kind.writes().forEach(write -> endpoints.add(write(kind, write, all, one)));
        if (!kind.writes().isEmpty()) {
            endpoints.add(ApiEndpoint.writes(
                    RequestMethod.POST,
                    all + ":bulk",
                    AccessLevel.ADMIN,
                    BulkHandler.doc(kind),
                    call -> bulk.handle(kind, call)));
        }
        endpoints.addAll(List.of(more));
        return endpoints;
    }

    /** Returns the kinds that it has served so far. */
    public List<ResourceKind<?, ?>> declared() {
        return List.copyOf(declared.values());
    }

    private static ApiEndpoint read(ResourceKind<?, ?> kind, String path, EndpointDoc doc, EndpointHandler handler) {
        return kind.isLive()
                ? ApiEndpoint.live(path, AccessLevel.VIEWER, doc, handler)
                : ApiEndpoint.reads(path, AccessLevel.VIEWER, doc, handler);
    }

    private ApiEndpoint write(ResourceKind<?, ?> kind, KindWrite write, String all, String one) {
        EndpointDoc doc = write.doc().conditional();
        EndpointHandler change = call -> executor.change(call, command(kind, write, call));
        return switch (write.verb().name()) {
            case KindWrite.CREATE ->
                ApiEndpoint.writes(
                        RequestMethod.POST,
                        all,
                        AccessLevel.ADMIN,
                        write.doc(),
                        call -> executor.create(call, write.command().apply(request("", write, call))));
            case KindWrite.UPDATE -> ApiEndpoint.writes(RequestMethod.PATCH, one, AccessLevel.ADMIN, doc, change);
            case KindWrite.DELETE ->
                ApiEndpoint.writes(
                        RequestMethod.DELETE, one, AccessLevel.ADMIN, doc, call -> delete(kind, write, call));
            default ->
                ApiEndpoint.writes(RequestMethod.POST, one + ":" + write.verb().name(), AccessLevel.ADMIN, doc, change);
        };
    }

    private ApiResponse get(ResourceKind<?, ?> kind, ApiCall call) {
        ReadResult result = executor.reading(call);
        return executor.show(result, result.resources().find(kind.type(), target(kind, call)));
    }

    private <S extends ResourceSpec, T extends ResourceStatus> ApiResponse delete(
            ResourceKind<S, T> kind, KindWrite write, ApiCall call) {
        Command command = command(kind, write, call);
        if (!call.isDryRun() || kind.deletionPlan().isEmpty()) {
            return executor.finish(call, command);
        }
        Resources resources = executor.dryRun(
                        call, call.caller().actor(), context -> CommandPreview.of(command, context))
                .before();
        return ApiResponse.json(kind.deletionPlan()
                .orElseThrow()
                .apply(resources.find(kind.type(), target(kind, call)), new ViewContext(resources, executor.live())));
    }

    private static Command command(ResourceKind<?, ?> kind, KindWrite write, ApiCall call) {
        String target = target(kind, call);
        return KindCommand.conditional(
                write.command().apply(request(target, write, call)), kind.type(), target, call.ifMatch());
    }

    private static WriteRequest request(String target, KindWrite write, ApiCall call) {
        boolean hasBody = !write.doc().request().equals(EndpointDoc.Payload.NONE);
        return new WriteRequest(target, hasBody ? call.request().json() : Json.object(), write.flags(call));
    }

    private static String target(ResourceKind<?, ?> kind, ApiCall call) {
        return call.variable(noun(kind));
    }

    private static String noun(ResourceKind<?, ?> kind) {
        return kind.kind().word().replace("-", "");
    }
}
