package dev.covey.master.platform.kinds;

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
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Kind;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.TypedKind;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** Turns the declarations of kinds into endpoints. Thread-safe. */
public final class KindEndpoints {

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final BulkHandler bulk;
    private final Map<Kind, ResourceKind<?, ?>> declared =
            new ConcurrentSkipListMap<>(Comparator.comparingInt(KindCatalog.ALL::indexOf));
    private final KindReferences references = new KindReferences(declared.values());

    /** Creates the one instance that a master needs. */
    public KindEndpoints(
            CommandExecutor executor, ListHandler lists, CommandRunner commands, StoreSealer seals, Clock clock) {
        this.executor = executor;
        this.lists = lists;
        this.bulk = new BulkHandler(executor, lists, commands, new BulkQueue(seals), clock);
    }

    /** Returns the endpoints of a kind, followed by its hand-written ones. */
    public List<ApiEndpoint> of(ResourceKind<?, ?> kind, ApiEndpoint... more) {
        return perRequest(kind, _ -> kind, more);
    }

    /**
     * Like {@link #of}, for a kind that depends on variables in its path, as the domains of a cluster do.
     *
     * @param kind gives the paths and the documentation
     * @param forCall returns the same declaration for the variables of one call, or refuses them. Only {@code kind}
     *     itself enforces references.
     */
    public List<ApiEndpoint> perRequest(
            ResourceKind<?, ?> kind, Function<ApiCall, ResourceKind<?, ?>> forCall, ApiEndpoint... more) {
        declared.put(kind.kind(), kind);
        kind.enforce(references);
        kind.addViewTo(executor.live().views());
        String plural = kind.kind().plural();
        List<ApiEndpoint> endpoints = new ArrayList<>();
        String order = kind.kind().named() ? ", by name" : "";
        endpoints.add(read(
                kind,
                kind.path(),
                EndpointDoc.pages(plural, "Lists %s%s.".formatted(plural, order), kind.view()),
                call -> lists.of(call, forCall.apply(call).listed())));
        endpoints.add(read(
                kind,
                kind.itemPath(),
                EndpointDoc.reads(
                        plural, "Returns one %s.".formatted(kind.kind().word()), kind.view()),
                call -> get(forCall.apply(call), call)));
        kind.writes()
                .forEach(write -> endpoints.add(endpoint(
                        kind,
                        write,
                        call -> handle(forCall.apply(call), write.verb().name(), call))));
        if (!kind.writes().isEmpty()) {
            endpoints.add(ApiEndpoint.writes(
                    RequestMethod.POST,
                    kind.path() + ":bulk",
                    kind.writers(),
                    BulkHandler.doc(kind),
                    call -> bulk.handle(forCall.apply(call), call)));
        }

        kind.table()
                .ifPresent(table -> endpoints.add(read(
                        kind,
                        kind.path() + ":csv",
                        EndpointDoc.reads(
                                        plural,
                                        "Lists %s as CSV, which the bulk action 'csv' reads.".formatted(plural),
                                        CsvPage.class)
                                .paged(),
                        call -> lists.page(call, forCall.apply(call).listed(), page -> CsvPage.of(table, page)))));
        if (kind.isOpenToResellers()) {
            endpoints.replaceAll(ApiEndpoint::forResellers);
        }
        endpoints.addAll(List.of(more));
        return endpoints;
    }

    /** Returns the endpoint that says how far a bulk operation has come. */
    public ApiEndpoint bulkResults() {
        return bulk.results();
    }

    /** Makes the command of a hand-written endpoint honour the declared references, as declared writes do. */
    public Command requiringTargets(Command write) {
        return references.requiringTargets(write);
    }

    /** Returns the declaration of a kind that it serves, so that a product can add references to it. */
    @SuppressWarnings("unchecked") // the kind decides both types
    public <S extends ResourceSpec, T extends ResourceStatus> ResourceKind<S, T> declaration(TypedKind<S, T> kind) {
        return (ResourceKind<S, T>) Objects.requireNonNull(declared.get(kind));
    }

    /** Returns the kinds that it has served so far. */
    public List<ResourceKind<?, ?>> declared() {
        return List.copyOf(declared.values());
    }

    private static ApiEndpoint read(ResourceKind<?, ?> kind, String path, EndpointDoc doc, EndpointHandler handler) {
        return kind.isLive()
                ? ApiEndpoint.live(path, kind.readers(), doc, handler)
                : ApiEndpoint.reads(path, kind.readers(), doc, handler);
    }

    private static ApiEndpoint endpoint(ResourceKind<?, ?> kind, KindWrite write, EndpointHandler handler) {
        EndpointDoc doc = write.doc().conditional();
        String one = kind.itemPath();
        return switch (write.verb().name()) {
            case KindWrite.CREATE ->
                ApiEndpoint.writes(RequestMethod.POST, kind.path(), kind.writers(), write.doc(), handler);
            case KindWrite.UPDATE -> ApiEndpoint.writes(RequestMethod.PATCH, one, kind.writers(), doc, handler);
            case KindWrite.DELETE -> ApiEndpoint.writes(RequestMethod.DELETE, one, kind.writers(), doc, handler);
            default ->
                ApiEndpoint.writes(RequestMethod.POST, one + ":" + write.verb().name(), kind.writers(), doc, handler);
        };
    }

    private ApiResponse get(ResourceKind<?, ?> kind, ApiCall call) {
        ReadResult result = executor.reading(call);
        var _ = call.caller().actor().find(result.resources(), kind.type(), kind.target(call));
        return executor.show(result, kind.find(result.resources(), kind.target(call)));
    }

    private ApiResponse handle(ResourceKind<?, ?> kind, String verb, ApiCall call) {
        KindWrite write = kind.write(verb);
        kind.prepare(verb, call);
        return switch (verb) {
            case KindWrite.CREATE -> executor.create(call, write.command().apply(request("", write, call)));
            case KindWrite.DELETE -> delete(kind, command(kind, write, call), call);
            case KindWrite.UPDATE -> {
                Command update = command(kind, write, call);
                yield executor.change(call, call.isDryRun() ? kind.withEffects(update, kind.target(call)) : update);
            }
            default -> executor.change(call, command(kind, write, call));
        };
    }

    private <S extends ResourceSpec, T extends ResourceStatus> ApiResponse delete(
            ResourceKind<S, T> kind, Command command, ApiCall call) {
        if (!call.isDryRun() || kind.deletionPlan().isEmpty()) {
            return executor.finish(call, command);
        }
        CommandPreview preview =
                executor.dryRun(call, call.caller().actor(), context -> CommandPreview.of(command, context));
        Resources resources = preview.before();
        return ApiResponse.json(kind.deletionPlan()
                .orElseThrow()
                .apply(kind.find(resources, kind.target(call)), new ViewContext(resources, executor.live()))
                .destroying(preview.destroys()));
    }

    private static Command command(ResourceKind<?, ?> kind, KindWrite write, ApiCall call) {
        String target = kind.target(call);
        return KindCommand.conditional(
                write.command().apply(request(target, write, call)), kind.type(), target, call.ifMatch());
    }

    private static WriteRequest request(String target, KindWrite write, ApiCall call) {
        boolean hasBody = !write.doc().request().equals(EndpointDoc.Payload.NONE);
        return new WriteRequest(target, hasBody ? call.request().json() : Json.object(), write.flags(call));
    }
}
