package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListFilter;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.RequestSlots;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.access.TokenScope;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Serves bulk requests, at once or as operations. A request as a whole is not atomic. Thread-safe. */
final class BulkHandler {

    private static final QueryParameter BACKGROUND = QueryParameter.flag(
            "background",
            "Makes a change of more than 100 items, or in parts, an operation, and answers 202. A filter then has no"
                    + " limit, and its dry run tries the first 1,000.");

    private static final int MAX_PREVIEWED = 1000;
    private static final Problem BUSY = new Problem.Unavailable(
            "Other bulk requests are running. Nothing was done. Try again.", Duration.ofSeconds(2));

    private final CommandExecutor executor;
    private final ListHandler lists;
    private final CommandRunner commands;
    private final BulkQueue queue;
    private final Clock clock;

    /** Bounds the memory that bodies take. A client that is slow to send holds only one of these. */
    private final RequestSlots receiving = new RequestSlots(16, 4, BUSY);

    /** Bounds the far greater memory that parsed requests take. */
    private final RequestSlots running = new RequestSlots(3, 2, BUSY);

    BulkHandler(CommandExecutor executor, ListHandler lists, CommandRunner commands, BulkQueue queue, Clock clock) {
        this.executor = executor;
        this.lists = lists;
        this.commands = commands;
        this.queue = queue;
        this.clock = clock;
    }

    static EndpointDoc doc(ResourceKind<?, ?> kind) {
        String summary = "Writes up to 10,000 %s, with a result for each. Actions: %s."
                .formatted(kind.kind().plural(), String.join(", ", BulkAction.verbs(kind)));
        return EndpointDoc.takes(kind.kind().plural(), summary, BulkRequest.class, BulkResultView.class)
                .with(Stream.concat(flags(kind), Stream.of(BACKGROUND).filter(_ -> kind.isNumerous()))
                        .toArray(QueryParameter[]::new))
                .withOwnPlan();
    }

    private static Stream<QueryParameter> flags(ResourceKind<?, ?> kind) {
        return kind.writes().stream()
                .flatMap(write -> write.doc().parameters().stream())
                .distinct();
    }

    ApiEndpoint results() {
        var doc = EndpointDoc.reads(
                "operations", "Says how far a bulk change has come, and what it has refused.", BulkResultView.class);
        return ApiEndpoint.reads(
                ApiEndpoint.SELF + "/operations/{operation}/results",
                AccessLevel.VIEWER,
                doc.inAnyScope().forResellers(),
                call -> {
                    Resources resources = executor.reading(call).resources();
                    CommandActor actor = call.caller().actor();
                    var operation = actor.find(resources, CoreKinds.OPERATION, call.variable("operation"));
                    if (!BulkParameters.isOwnedBy(operation.spec(), actor)) {
                        actor.requireNoProjectLimit();
                        actor.require(TokenScope.Verb.READ, doc.tag());
                    }
                    FieldChecks.require(
                            operation.spec().type().equals(OperationSpec.BULK_CHANGE),
                            "operation",
                            "must be a bulk change.");
                    return ApiResponse.json(BulkQueue.result(resources.view(), operation));
                });
    }

    ApiResponse handle(ResourceKind<?, ?> kind, ApiCall call) {
        try (var _ = receiving.acquire(call.caller().actor())) {
            var _ = call.request().body();
            try (var _ = running.acquire(call.caller().actor())) {
                return answer(kind, call).with(ApiCall.REQUEST_ID, call.requestId());
            }
        }
    }

    private ApiResponse answer(ResourceKind<?, ?> kind, ApiCall call) {
        long startedAt = clock.nanos();
        BulkRequest request = call.body(BulkRequest.class);
        var action = new BulkAction<>(
                kind,
                request.action(),
                flags(kind)
                        .filter(flag -> flag.isSet(call))
                        .map(QueryParameter::name)
                        .toList());
        boolean background = BACKGROUND.isSet(call);
        if (request.isPart() && (!background || request.filter().isPresent())) {
            throw malformed("Only items and CSV come in parts, and only with background=true.");
        }
        CommandContext context = executor.dryRun(call, call.caller().actor(), same -> same);
        List<BulkRequest.Item> items = items(action, request, context);
        if (!background && items.size() > BulkRequest.MAX_ITEMS) {
            throw HttpErrors.malformed(
                    "too_many_items",
                    "More than 10,000 resources match. Nothing was done. Narrow the filter%s."
                            .formatted(kind.isNumerous() ? ", or add background=true" : ""));
        }
        if (background && !call.isDryRun() && (request.isPart() || items.size() > CommandBatch.SIZE)) {
            return ApiResponse.json(202, enqueue(call, action, request, queued(action, items, context)));
        }
        kind.prepare(action.verb(), call);
        int tried = background && request.filter().isPresent() ? Math.min(items.size(), MAX_PREVIEWED) : items.size();
        List<BulkResultView.Item> results = new BulkRun(call, action, context, commands, executor.live())
                .all(items.subList(0, tried), request.body(), () -> clock.since(startedAt));
        return ApiResponse.json(BulkResultView.of(
                results,
                items.size() - tried,
                Optional.of(context.resources().view().revision()).filter(_ -> call.isDryRun())));
    }

    private List<BulkRequest.Item> items(BulkAction<?, ?> action, BulkRequest request, CommandContext context) {
        if (request.revision().isPresent() && request.filter().isEmpty()) {
            throw malformed("Give 'revision' with a filter. Items have their own.");
        }
        if (action.table().isPresent() || request.csv().isPresent()) {
            return request.csv()
                    .filter(_ -> request.items().isEmpty()
                            && request.filter().isEmpty()
                            && request.body().isEmpty())
                    .flatMap(csv -> action.table()
                            .map(columns ->
                                    columns.read(csv, request.rowsBefore().orElse(0))))
                    .orElseThrow(() -> malformed("Give the action 'csv' with the field 'csv', and nothing else."));
        }
        if (request.items().isPresent() == request.filter().isPresent()) {
            throw malformed("Give either 'items' or 'filter'.");
        }
        if (request.filter().isPresent() && request.action().equals(KindWrite.CREATE)) {
            throw malformed("A filter selects what exists. To create, give 'items'.");
        }
        return request.items().orElseGet(() -> matching(action.kind(), request, context));
    }

    /** The revisions keep a resource from being written if it changes after it has matched, or has been previewed. */
    private List<BulkRequest.Item> matching(ResourceKind<?, ?> kind, BulkRequest request, CommandContext context) {
        ViewContext views = new ViewContext(context.resources(), executor.live());
        ListFilter filter = ListFilter.parse(request.filter().orElseThrow(), kind.view());
        StoreView view = context.resources().view();
        long newest = request.revision().orElse(Long.MAX_VALUE);
        return lists.positions(views, kind.listed(), context.actor(), filter)
                .flatMap(name -> specRow(view, kind.kind(), name).stream()
                        .map(row -> new BulkRequest.Item(
                                name, Optional.of(Math.min(row.modRevision(), newest)), Optional.empty())))
                .toList();
    }

    private static Optional<StoreRow> specRow(StoreView view, Kind kind, String position) {
        Optional<String> id = kind.named()
                ? view.get(Key.nameRow(kind, position)).map(row -> new String(row.value(), StandardCharsets.UTF_8))
                : Optional.of(position);
        return id.flatMap(known -> view.get(new Key(kind, known).specRow()));
    }

    /**
     * An action such as 'extend' cannot be repeated for those whom it has missed, so its revisions are checked only
     * now. It then reaches a resource even if that is written while it waits, as when a user's plan changes.
     */
    private static List<BulkRequest.Item> queued(
            BulkAction<?, ?> action, List<BulkRequest.Item> items, CommandContext context) {
        if (List.of(KindWrite.UPDATE, KindWrite.DELETE).contains(action.verb())) {
            return items;
        }
        StoreView view = context.resources().view();
        return items.stream()
                .map(item -> specRow(view, action.kind().kind(), item.name())
                                .map(StoreRow::modRevision)
                                .equals(item.revision())
                        ? new BulkRequest.Item(item.name(), Optional.empty(), item.body())
                        : item)
                .toList();
    }

    /** Stores the items under ids that a repeated request has too, so that it finds the same operation. */
    private BulkResultView enqueue(
            ApiCall call, BulkAction<?, ?> action, BulkRequest request, List<BulkRequest.Item> items) {
        var key = new IdempotencyKey(
                call.requestId(), Sha256Digests.sha256(call.idempotencyKey().body()), true);
        List<List<BulkQueue.Batch>> groups = BulkQueue.groups(items, request.body());
        Optional<String> operation = request.operation();
        for (int i = 0; i < Math.max(1, groups.size()); i++) {
            boolean last = i >= groups.size() - 1 && !request.more().orElse(false);
            var command =
                    new QueueBulkItems(queue, action, operation, groups.isEmpty() ? List.of() : groups.get(i), last);
            CommandResult result =
                    CommandExecutor.await(call, commands.run(call.caller().actor(), key.part("queue " + i), command));
            operation = result.subject().map(Key::id);
            // The filter now selects other resources, which do not continue those that are stored.
            if (result.repeated() && request.filter().isPresent()) {
                break;
            }
        }
        Resources resources = executor.reader().local();
        return BulkQueue.result(resources.view(), resources.find(CoreKinds.OPERATION, operation.orElseThrow()));
    }

    private static ProblemException malformed(String message) {
        return HttpErrors.malformed("malformed_bulk", message);
    }
}
