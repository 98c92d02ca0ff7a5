package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListFilter;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.api.RequestSlots;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Serves bulk requests as a series of {@link CommandBatch}es. A request as a whole is not atomic. Thread-safe. */
final class BulkHandler {

    private static final int BATCH_SIZE = 100;

    /** Larger requests get one audit entry per batch, so that they do not displace the whole log. */
    private static final int MAX_AUDITED_SINGLY = 1000;

    /** No write begins later, so that the answer arrives within the 20 s that a forwarding master waits. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(12);

    private static final Problem BUSY = new Problem.Unavailable(
            "Other bulk requests are running. Nothing was done. Try again.", Duration.ofSeconds(2));

    private final CommandExecutor executor;
    private final CommandRunner commands;
    private final Clock clock;

    /** Bounds the memory that bodies take. A client that is slow to send holds only one of these. */
    private final RequestSlots receiving = new RequestSlots(16, 4, BUSY);

    /** Bounds the far greater memory that parsed requests take. */
    private final RequestSlots running = new RequestSlots(3, 2, BUSY);

    BulkHandler(CommandExecutor executor, CommandRunner commands, Clock clock) {
        this.executor = executor;
        this.commands = commands;
        this.clock = clock;
    }

    static EndpointDoc doc(ResourceKind<?, ?> kind) {
        String summary = "Writes up to 10,000 %s, with a result for each. Actions: %s."
                .formatted(kind.kind().plural(), String.join(", ", verbs(kind)));
        return EndpointDoc.takes(kind.kind().plural(), summary, BulkRequest.class, BulkResultView.class)
                .with(kind.writes().stream()
                        .flatMap(write -> write.doc().parameters().stream())
                        .distinct()
                        .toArray(QueryParameter[]::new))
                .withOwnPlan();
    }

    private static List<String> verbs(ResourceKind<?, ?> kind) {
        return Stream.concat(
                        kind.writes().stream().map(write -> write.verb().name()),
                        kind.table().map(_ -> BulkRequest.CSV).stream())
                .toList();
    }

    ApiResponse handle(ResourceKind<?, ?> kind, ApiCall call) {
        try (var _ = receiving.acquire(call.caller().actor())) {
            var _ = call.request().body();
            try (var _ = running.acquire(call.caller().actor())) {
                return ApiResponse.json(BulkResultView.of(new Run(kind, call).all()))
                        .with(ApiCall.REQUEST_ID, call.requestId());
            }
        }
    }

    /** One request. */
    private final class Run {
        private final long startedAt = clock.nanos();
        private final ResourceKind<?, ?> kind;
        private final ApiCall call;
        private final BulkRequest request;
        private final Optional<SettingsTable> table;
        private final byte[] fingerprint;
        private final List<BulkResultView.Item> results = new ArrayList<>();

        private final CommandContext context;
        private final StoreView stored;

        /** What the earlier batches of a dry run would have written. */
        private final PendingChanges dryRun;

        private boolean failed;

        Run(ResourceKind<?, ?> kind, ApiCall call) {
            this.kind = kind;
            this.call = call;
            request = call.body(BulkRequest.class);
            if (!verbs(kind).contains(request.action())) {
                throw HttpErrors.unknownName("action", request.action(), verbs(kind));
            }
            table = kind.table().filter(_ -> request.action().equals(BulkRequest.CSV));
            kind.prepare(request.action(), call);
            fingerprint = Sha256Digests.sha256(call.idempotencyKey().body());
            CommandContext confirmed = executor.dryRun(call, call.caller().actor(), same -> same);
            stored = confirmed.resources().view();
            dryRun = new PendingChanges(stored);
            context = confirmed.with(confirmed.resources().at(dryRun));
        }

        List<BulkResultView.Item> all() {
            List<BulkRequest.Item> items = items();
            while (results.size() < items.size() && !failed) {
                List<CommandBatch.Entry> entries = items.stream()
                        .skip(results.size())
                        .limit(BATCH_SIZE)
                        .takeWhile(_ -> clock.since(startedAt).compareTo(TIME_LIMIT) < 0)
                        .map(item -> new CommandBatch.Entry(item.name(), command(item)))
                        .toList();
                if (entries.isEmpty()) {
                    break;
                }
                CommandBatch batch = new CommandBatch(entries, items.size() <= MAX_AUDITED_SINGLY);
                results.addAll(call.isDryRun() ? plan(batch) : commit(batch, entries));
            }
            items.stream().skip(results.size()).forEach(item -> results.add(BulkResultView.Item.skipped(item.name())));
            return results;
        }

        private List<BulkRequest.Item> items() {
            if (table.isPresent() || request.csv().isPresent()) {
                return request.csv()
                        .filter(_ -> request.items().isEmpty()
                                && request.filter().isEmpty()
                                && request.body().isEmpty())
                        .flatMap(csv -> table.map(columns -> columns.read(csv)))
                        .orElseThrow(() -> HttpErrors.malformed(
                                "malformed_bulk", "Give the action 'csv' with the field 'csv', and nothing else."));
            }
            if (request.items().isPresent() == request.filter().isPresent()) {
                throw HttpErrors.malformed("malformed_bulk", "Give either 'items' or 'filter'.");
            }
            if (request.filter().isPresent() && request.action().equals(KindWrite.CREATE)) {
                throw HttpErrors.malformed("malformed_bulk", "A filter selects what exists. To create, give 'items'.");
            }
            return request.items()
                    .orElseGet(() -> matching(ListFilter.parse(request.filter().orElseThrow())));
        }

        /** The revisions keep a resource from being written if it changes after it has matched. */
        private List<BulkRequest.Item> matching(ListFilter filter) {
            filter.check(kind.view());
            ViewContext views = new ViewContext(context.resources(), executor.live());
            List<BulkRequest.Item> items = context.resources().stream(kind.type())
                    .filter(resource -> kind.includes(resource)
                            && context.actor().sees(resource)
                            && filter.matches(views.of(resource), views.resources()))
                    .limit(BulkRequest.MAX_ITEMS + 1L)
                    .map(resource ->
                            new BulkRequest.Item(resource.name(), Optional.of(resource.revision()), Optional.empty()))
                    .sorted(Comparator.comparing(BulkRequest.Item::name))
                    .toList();
            if (items.size() > BulkRequest.MAX_ITEMS) {
                throw HttpErrors.malformed(
                        "too_many_items", "More than 10,000 resources match. Nothing was done. Narrow the filter.");
            }
            return items;
        }

        private Command command(BulkRequest.Item item) {
            ObjectNode body =
                    item.body().or(request::body).map(ObjectNode::deepCopy).orElseGet(Json::object);
            try {
                if (table.isPresent()) {
                    return upsert(table.get(), item.name(), body);
                }
                KindWrite write = kind.write(request.action());
                if (write.doc().request().equals(EndpointDoc.Payload.NONE) && !body.isEmpty()) {
                    throw HttpErrors.malformed("malformed_bulk", "'%s' takes no body.".formatted(request.action()));
                }
                String name = DisplayNames.normalized(item.name());
                Command command = write.command()
                        .apply(
                                write.is(KindWrite.CREATE)
                                        ? new WriteRequest("", body.put("name", name), write.flags(call))
                                        : new WriteRequest(name, body, write.flags(call)));
                OptionalLong revision = item.revision().map(OptionalLong::of).orElseGet(OptionalLong::empty);
                return KindCommand.conditional(command, kind.type(), name, revision);
            } catch (ProblemException refusal) {
                return new KindCommand(kind.kind(), request.action(), _ -> {
                    throw refusal;
                });
            }
        }

        private Command upsert(SettingsTable columns, String name, ObjectNode cells) {
            ViewContext views = new ViewContext(context.resources(), executor.live());
            FieldChecks.name("name", name);
            if (context.resources().view().get(Key.nameRow(kind.kind(), name)).isEmpty()) {
                return kind.command(
                        KindWrite.CREATE,
                        WriteRequest.of(
                                "", columns.request(cells, Json.object(), views).put("name", name)));
            }
            JsonNode view = Json.tree(views.of(context.actor().find(context.resources(), kind.type(), name)));
            return kind.command(KindWrite.UPDATE, WriteRequest.of(name, columns.request(cells, view, views)));
        }

        private List<BulkResultView.Item> plan(CommandBatch batch) {
            TransactionBuilder planned = batch.plan(context).builder();
            Map<String, JsonNode> before = changedViews(batch);
            dryRun.add(planned.conditions(), planned.changes());
            Map<String, JsonNode> after = changedViews(batch);
            return batch.results().stream()
                    .map(item -> item.id()
                            .map(before::get)
                            .flatMap(old ->
                                    item.id().map(after::get).map(next -> item.changing(PlanView.compare(old, next))))
                            .orElse(item))
                    .toList();
        }

        /** Returns, by id, the views of those resources that a batch changes and that existed before the request. */
        private Map<String, JsonNode> changedViews(CommandBatch batch) {
            ViewContext views = new ViewContext(context.resources(), executor.live());
            return batch.results().stream()
                    .filter(item -> item.outcome() == BulkResultView.Outcome.CHANGED)
                    .flatMap(item -> item.id().stream())
                    .distinct()
                    .filter(id -> stored.get(new Key(kind.kind(), id).specRow()).isPresent())
                    .flatMap(id -> context.resources().get(kind.type(), id).stream())
                    .collect(Collectors.toMap(Resource::id, resource -> Json.tree(views.of(resource))));
        }

        private List<BulkResultView.Item> commit(CommandBatch batch, List<CommandBatch.Entry> entries) {
            List<String> names = entries.stream().map(CommandBatch.Entry::name).toList();
            // A repeated request may select other resources, so the names are part of a batch's id.
            var key = new IdempotencyKey(call.requestId(), fingerprint, true).part(results.size() + names.toString());

            try {
                if (!CommandExecutor.await(
                                call, commands.run(call.caller().actor(), key, batch, call.confirmsDataLoss()))
                        .repeated()) {
                    return batch.results();
                }
                return names.stream().map(BulkResultView.Item::repeated).toList();
            } catch (ProblemException e) {
                failed = true;
                return names.stream()
                        .map(name -> BulkResultView.Item.failed(name, e.problem()))
                        .toList();
            }
        }
    }
}
