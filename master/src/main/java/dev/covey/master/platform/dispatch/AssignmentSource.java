package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.ItemStatus;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Builds the assignments for one kind of resource and parses the agents' reports on them. The dispatcher watches the
 * kind, sends what changes, stores the reports and deletes them with their assignment. Called on the dispatcher's
 * thread.
 */
public interface AssignmentSource extends DispatchFeature {

    /**
     * Where the reports on one sort of assignment are stored.
     *
     * @param itemPrefix the assignments' key prefix, up to and including the slash
     * @param parser makes the row's content from a node's id and its untrusted report
     */
    record ReportRows(String itemPrefix, String rowPrefix, BiFunction<String, ItemStatus, Record> parser) {}

    /** Returns the kind of the resources. */
    Kind kind();

    /**
     * Returns a resource's assignments; none if it is missing or unplaced. A problem that it throws leaves them out.
     */
    List<PlacedItem> build(Resources resources, String id);

    /** Returns the keys of all assignments that a resource can have. */
    default List<String> itemKeys(Key key) {
        return List.of(key.toString());
    }

    /** Returns all {@linkplain PlacedItem#tags() tags} that its assignments may have. It decodes no row. */
    default Set<String> possibleTags(StoreView view) {
        return Set.of();
    }

    /** Returns the resources to rebuild, in order, when this one changes. Workers see them change together. */
    default List<Key> affected(Resources resources, Key key) {
        return List.of(key);
    }

    /** Returns where reports are stored; nothing if agents do not report on this kind. */
    default List<ReportRows> reportRows() {
        return List.of();
    }

    @Override
    default List<String> watched() {
        return List.of(Key.specPrefix(kind()), Key.statusPrefix(kind()));
    }
}
