package dev.covey.master.platform.kinds;

import dev.covey.master.platform.http.MaxItems;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * One kind of write to many resources. Give either items or a filter.
 *
 * @param action 'create', 'update', 'delete', or the verb of an action.
 * @param items The resources, each with a result of its own.
 * @param filter Selects existing resources, as it does in a list.
 * @param revision With a filter: the revision of a dry run. A resource that was written since is refused.
 * @param body The body that a single write would have, for each resource whose item has none.
 * @param csv For the action 'csv', instead of items: a file of up to 1.5 MB whose rows are created, or updated by name.
 * @param rowsBefore If 'csv' is a part of a file, under the names of its columns: how many rows the earlier parts had.
 * @param more With background=true: another part follows, and nothing is written before the last.
 * @param operation With background=true: the operation that the first part has started.
 */
record BulkRequest(
        String action,
        @MaxItems(BulkRequest.MAX_ITEMS) Optional<List<Item>> items,
        Optional<String> filter,
        Optional<Long> revision,
        Optional<ObjectNode> body,
        Optional<String> csv,
        Optional<Integer> rowsBefore,
        Optional<Boolean> more,
        Optional<String> operation) {

    static final String CSV = "csv";
    static final int MAX_ITEMS = 10_000;

    /**
     * One resource.
     *
     * @param name Its name or id. When it is created, its name.
     * @param revision Refuses this item unless the resource has this revision.
     * @param body The body that a single write would have.
     */
    record Item(String name, Optional<Long> revision, Optional<ObjectNode> body) {}

    /** Returns whether it is one of several requests that make one operation. */
    boolean isPart() {
        return more.orElse(false) || operation.isPresent();
    }
}
