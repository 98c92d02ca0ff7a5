package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.ApiCall;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.LiveState;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandRunner;
import dev.covey.master.platform.command.IdempotencyKey;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.PendingChanges;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes or plans the writes of one bulk request before its answer, as a series of batches. For one thread. */
final class BulkRun {

    /** No write begins later, so that the answer arrives within the 20 s that a forwarding master waits. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(12);

    private final ApiCall call;
    private final BulkAction<?, ?> action;
    private final CommandRunner commands;
    private final LiveState live;
    private final StoreView stored;

    /** What the earlier batches of a dry run would have written. */
    private final PendingChanges dryRun;

    private final CommandContext context;
    private final List<BulkResultView.Item> results = new ArrayList<>();
    private boolean failed;

    BulkRun(ApiCall call, BulkAction<?, ?> action, CommandContext confirmed, CommandRunner commands, LiveState live) {
        this.call = call;
        this.action = action;
        this.commands = commands;
        this.live = live;
        stored = confirmed.resources().view();
        dryRun = new PendingChanges(stored);
        context = confirmed.with(confirmed.resources().at(dryRun));
    }

    /** Returns a result for each item. */
    List<BulkResultView.Item> all(List<BulkRequest.Item> items, Optional<ObjectNode> body, Supplier<Duration> elapsed) {
        byte[] fingerprint = Sha256Digests.sha256(call.idempotencyKey().body());
        while (results.size() < items.size() && !failed) {
            List<CommandBatch.Entry> entries = items.stream()
                    .skip(results.size())
                    .limit(CommandBatch.SIZE)
                    .takeWhile(_ -> elapsed.get().compareTo(TIME_LIMIT) < 0)
                    .map(item -> action.entry(item, body, context))
                    .toList();
            if (entries.isEmpty()) {
                break;
            }
            CommandBatch batch = new CommandBatch(entries, items.size());
            results.addAll(call.isDryRun() ? plan(batch) : commit(batch, entries, fingerprint));
        }
        items.stream().skip(results.size()).forEach(item -> results.add(BulkResultView.Item.skipped(item.name())));
        return results;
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
        ViewContext views = new ViewContext(context.resources(), live);
        return batch.results().stream()
                .filter(item -> item.outcome() == BulkResultView.Outcome.CHANGED)
                .flatMap(item -> item.id().stream())
                .distinct()
                .filter(id ->
                        stored.get(new Key(action.kind().kind(), id).specRow()).isPresent())
                .flatMap(id -> context.resources().get(action.kind().type(), id).stream())
                .collect(Collectors.toMap(Resource::id, resource -> Json.tree(views.of(resource))));
    }

    private List<BulkResultView.Item> commit(CommandBatch batch, List<CommandBatch.Entry> entries, byte[] fingerprint) {
        List<String> names = entries.stream().map(CommandBatch.Entry::name).toList();
        // A repeated request may select other resources, so the names are part of a batch's id.
        var key = new IdempotencyKey(call.requestId(), fingerprint, true).part(results.size() + names.toString());
        try {
            if (!CommandExecutor.await(call, commands.run(call.caller().actor(), key, batch, call.confirmsDataLoss()))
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
