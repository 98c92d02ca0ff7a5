package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.BulkItems;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Tries or makes the changes to many users in bulk requests, where one request each would take minutes.
 *
 * @param conditional whether an update is refused if its user has been written since the comparison
 */
record UserBatch(ApiClient client, List<PlannedChange> changes, boolean conditional) {

    /** Fewer changes are made one by one, so that the first refusal stops the others. */
    private static final int MIN_CHANGES = 100;

    /** Returns whether there are enough changes to users for batches. */
    static boolean suits(Stream<DeclaredKind> changed) {
        return changed.filter(kind -> kind == DeclaredKind.USER).count() > MIN_CHANGES;
    }

    /** Returns the result of each change that writes, by name. */
    Map<String, Api.BulkResult.Item> send(boolean dryRun) {
        Map<String, Api.BulkResult.Item> results = new HashMap<>();
        for (String verb : List.of("delete", "update", "create")) {
            List<PlannedChange> some = changes.stream()
                    .filter(change -> change.verb().equals(verb))
                    .toList();
            String path = DeclaredKind.USER.path() + ":bulk" + (dryRun ? ApplyPlanner.DRY_RUN : "");
            List<Api.BulkResult.Item> answers = BulkItems.sendAll(
                    some.stream().map(this::item).toList(),
                    items -> Api.BulkResult.of(
                            client.post(path, new Api.BulkRequest().action(verb).items(items))));
            IntStream.range(0, some.size()).forEach(i -> results.put(some.get(i).name(), answers.get(i)));
        }
        return results;
    }

    private Api.BulkRequest.Item item(PlannedChange change) {
        var item = new Api.BulkRequest.Item().name(change.name());
        switch (change.action()) {
            case PlannedChange.Create create -> item.editBody().setAll(create.values());
            case PlannedChange.Update(JsonNode view, ObjectNode patch) -> {
                item.name(Api.Resource.of(view).id()).editBody().setAll(patch);
                if (conditional) {
                    item.revision(Api.Resource.of(view).revision());
                }
            }
            case PlannedChange.Delete(JsonNode view) ->
                item.name(Api.Resource.of(view).id());
            default -> throw new IllegalArgumentException(change.title());
        }
        return item;
    }

    /** Returns the error that a single request would have ended with. */
    static Optional<CliException> refusal(Api.BulkResult.Item result) {
        if (result.outcome().endsWith("changed")) {
            return Optional.empty();
        }
        return Optional.of(
                result.hasProblem()
                        ? new CliException(
                                ExitCode.ofStatus((int) result.problem().status()),
                                CellFormatter.text(result.problem().detail()))
                        : new CliException(ExitCode.UNAVAILABLE, "The master has not tried it."));
    }
}
