package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import tools.jackson.databind.node.ObjectNode;

/**
 * The items of bulk operations, in rows of one batch each. A batch's row is deleted in the transaction that makes its
 * writes, so each item is applied once, whichever master goes on. Thread-safe.
 */
record BulkQueue(StoreSealer seals) {

    static final String PREFIX = "bulk/";

    static final String ITEMS = PREFIX + "items/";
    static final String REFUSALS = PREFIX + "refusals/";
    private static final int MAX_BATCH_BYTES = 256 * 1024;
    private static final int MAX_LISTED_FOR_CODE = 1000;

    /**
     * The row {@code bulk/items/OPERATION/NUMBER}, named after its first item.
     *
     * @param request a {@link Batch} as JSON. It may hold secrets, such as those of another panel.
     */
    @StoredAt(ITEMS)
    private record QueuedBatch(SealedSecret request) {}

    /** Items, with the body of those that have none. Like a request, it keeps the names of the API. */
    record Batch(List<BulkRequest.Item> items, Optional<ObjectNode> body) {}

    /** The row {@code bulk/refusals/OPERATION/NUMBER}, which a batch leaves. */
    @StoredAt(REFUSALS)
    private record RefusedItems(List<RefusedItem> items) {}

    private record RefusedItem(String name, String code, String detail) {}

    /** Cuts items into batches, and groups those so that each group fits into a transaction. */
    static List<List<Batch>> groups(List<BulkRequest.Item> items, Optional<ObjectNode> body) {
        body.ifPresent(shared -> sizeOf("body", shared));
        List<Batch> batches = cut(items, CommandBatch.SIZE, item -> sizeOf("items", item)).stream()
                .map(some -> new Batch(some, body))
                .toList();
        return cut(batches, CommandBatch.SIZE, batch -> Json.bytes(batch).length);
    }

    private static int sizeOf(String field, Object value) {
        int bytes = Json.bytes(value).length;
        FieldChecks.require(bytes <= MAX_BATCH_BYTES, field, "can have at most 256 KiB for one resource.");
        return bytes;
    }

    private static <T> List<List<T>> cut(List<T> all, int most, ToIntFunction<T> size) {
        List<List<T>> parts = new ArrayList<>();
        int bytes = 0;
        for (T each : all) {
            int more = size.applyAsInt(each);
            if (parts.isEmpty() || parts.getLast().size() == most || bytes + more > MAX_BATCH_BYTES) {
                parts.add(new ArrayList<>());
                bytes = 0;
            }
            parts.getLast().add(each);
            bytes += more;
        }
        return parts;
    }

    /** Adds batches after those that an operation has received. */
    void append(TransactionBuilder builder, StoreView view, String operation, List<Batch> batches, boolean last) {
        BulkProgress progress = BulkProgress.of(view, operation);
        for (Batch batch : batches) {
            String row = ITEMS + operation + String.format(Locale.ROOT, "/%09d", progress.total());
            builder.put(row, new QueuedBatch(seals.seal(row, Json.text(batch))));
            progress = progress.receiving(batch.items().size(), false);
        }
        progress.receiving(0, last).store(builder, view, operation);
    }

    /** Returns the rows of an operation's next batches. */
    static List<StoreRow> waiting(StoreView view, String operation, int limit) {
        return view.list(ITEMS + operation + "/", "", limit);
    }

    Batch read(StoreRow row) {
        return Json.read(
                Json.utf8(seals.open(row.key(), row.decode(QueuedBatch.class).request())), Batch.class);
    }

    /** Replaces a batch with its results. */
    static void finish(
            TransactionBuilder builder,
            StoreView view,
            String operation,
            StoreRow batch,
            List<BulkResultView.Item> results) {
        BulkProgress before = BulkProgress.of(view, operation);
        List<RefusedItem> refused = results.stream()
                .flatMap(item ->
                        item.problem().map(why -> new RefusedItem(item.name(), why.code(), why.detail())).stream())
                .filter(item -> before.refused().getOrDefault(item.code(), 0) < MAX_LISTED_FOR_CODE)
                .toList();
        if (!refused.isEmpty()) {
            builder.put(REFUSALS + operation + "/" + batch.id(), new RefusedItems(refused));
        }
        builder.expect(batch.key(), batch.modRevision()).delete(batch.key());
        before.after(results).store(builder, view, operation);
    }

    /** Returns how far an operation has come. */
    static BulkResultView result(StoreView view, Resource<OperationSpec, OperationStatus> operation) {
        BulkProgress progress = BulkProgress.of(view, operation.id());
        var state = operation
                .status()
                .filter(status -> status.attempt() == operation.spec().attempt())
                .map(status -> new BulkResultView.BulkOperationView(operation.id(), status.state(), status.result()))
                .orElse(new BulkResultView.BulkOperationView(operation.id(), OperationStatus.State.PENDING, ""));
        List<StoreRow> refusals = state.state().ended() ? view.list(REFUSALS + operation.id() + "/") : List.of();
        return new BulkResultView(
                progress.changed(),
                progress.unchanged(),
                progress.failed(),
                progress.waiting(),
                refusals.stream()
                        .flatMap(row -> row.decode(RefusedItems.class).items().stream())
                        .map(item -> BulkResultView.Item.failed(
                                item.name(), new Problem.Conflict(item.code(), item.detail())))
                        .toList(),
                Optional.empty(),
                Optional.of(state));
    }
}
