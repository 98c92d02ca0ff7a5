package dev.covey.master.platform.kinds;

import dev.covey.model.StoredAt;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How far a bulk operation has come, in the row {@code bulk/progress/OPERATION}.
 *
 * @param total the number of items that it has received
 * @param complete whether it has received its last part
 * @param refused the number of items for each error code
 */
@StoredAt(BulkProgress.PREFIX)
record BulkProgress(int total, boolean complete, int changed, int unchanged, Map<String, Integer> refused) {

    static final String PREFIX = BulkQueue.PREFIX + "progress/";
    static final BulkProgress NONE = new BulkProgress(0, false, 0, 0, Map.of());

    BulkProgress {
        refused = Map.copyOf(refused);
    }

    static BulkProgress of(StoreView view, String operation) {
        return view.get(PREFIX + operation)
                .map(row -> row.decode(BulkProgress.class))
                .orElse(NONE);
    }

    /** Adds this to a transaction, which then fails if another one has changed the progress since the view. */
    void store(TransactionBuilder builder, StoreView view, String operation) {
        String row = PREFIX + operation;
        builder.expect(row, view.get(row).map(StoreRow::modRevision).orElse(0L)).put(row, this);
    }

    BulkProgress receiving(int items, boolean last) {
        return new BulkProgress(total + items, last, changed, unchanged, refused);
    }

    BulkProgress after(List<BulkResultView.Item> results) {
        BulkResultView counts = BulkResultView.of(results, 0, Optional.empty());
        Map<String, Integer> codes = new HashMap<>(refused);
        results.forEach(item -> item.problem().ifPresent(problem -> codes.merge(problem.code(), 1, Integer::sum)));
        return new BulkProgress(total, complete, changed + counts.changed(), unchanged + counts.unchanged(), codes);
    }

    int failed() {
        return refused.values().stream().mapToInt(Integer::intValue).sum();
    }

    int waiting() {
        return total - changed - unchanged - failed();
    }
}
