package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Sends any number of items in bulk requests that are answered at once. */
public final class BulkItems {

    /** A request may have 3 MiB, and a master tries items for twelve seconds. */
    private static final int MAX_BYTES = 2 << 20;

    private static final int MAX_ITEMS = 1000;

    private BulkItems() {}

    /** Returns a result for each item. Those that a request has skipped are sent again, while any other is tried. */
    public static List<Api.BulkResult.Item> sendAll(
            List<Api.BulkRequest.Item> items, Function<List<Api.BulkRequest.Item>, Api.BulkResult> send) {
        List<Api.BulkResult.Item> results = new ArrayList<>();
        while (results.size() < items.size()) {
            int end = results.size();
            for (long bytes = 0; end < items.size() && end - results.size() < MAX_ITEMS && bytes < MAX_BYTES; end++) {
                bytes += Json.bytes(items.get(end).json()).length;
            }
            List<Api.BulkResult.Item> all =
                    send.apply(items.subList(results.size(), end)).items();
            List<Api.BulkResult.Item> tried = all.stream()
                    .takeWhile(item -> !item.outcome().equals("skipped"))
                    .toList();
            results.addAll(tried.isEmpty() ? all : tried);
        }
        return results;
    }
}
