package dev.covey.master.platform.dispatch;

import dev.covey.model.ReportedState;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.ItemStatus;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Converts the status that agents report for their assignments into store rows. For the dispatcher's thread. */
public final class ObservedStatusRows {
    /** By the key prefix of the assignments. */
    private final NavigableMap<String, AssignmentSource.ReportRows> byPrefix = new TreeMap<>();

    private final ReportBatchWriter reports;

    ObservedStatusRows(ReportBatchWriter reports) {
        this.reports = reports;
    }

    void register(AssignmentSource.ReportRows rows) {
        byPrefix.put(rows.itemPrefix(), rows);
    }

    /** Stores a node's report on an assignment, if agents report on its kind. */
    void put(String node, ItemStatus reported) {
        rowsOf(reported.getKey())
                .ifPresent(rows -> reports.write(new RowMutation.Put(
                        row(rows, reported.getKey()), rows.parser().apply(node, reported))));
    }

    /** Deletes the report on an assignment. */
    void delete(String itemKey) {
        rowsOf(itemKey).ifPresent(rows -> reports.write(new RowMutation.Delete(row(rows, itemKey))));
    }

    /** Deletes the reports on assignments that no longer exist. */
    void deleteOrphans(StoreView view, Predicate<String> itemExists) {
        for (AssignmentSource.ReportRows rows : byPrefix.values()) {
            view.list(rows.rowPrefix()).stream()
                    .filter(row -> !itemExists.test(rows.itemPrefix() + row.id()))
                    .forEach(row -> reports.write(new RowMutation.Delete(row.key())));
        }
    }

    private Optional<AssignmentSource.ReportRows> rowsOf(String itemKey) {
        return Optional.ofNullable(byPrefix.get(itemKey.substring(0, itemKey.indexOf('/') + 1)));
    }

    private static String row(AssignmentSource.ReportRows rows, String itemKey) {
        return rows.rowPrefix() + itemKey.substring(rows.itemPrefix().length());
    }

    /** Converts the state in a report. */
    public static ReportedState state(ItemStatus reported) {
        return switch (reported.getState()) {
            case FAILED, UNRECOGNIZED -> ReportedState.FAILED;
            case ACTIVE -> ReportedState.ACTIVE;
            case PREPARING -> ReportedState.PREPARING;
            case WAITING -> ReportedState.WAITING;
            case STOPPED -> ReportedState.STOPPED;
            case UNSTARTABLE -> ReportedState.UNSTARTABLE;
            case REFUSED -> ReportedState.REFUSED;
            case DRAINING -> ReportedState.DRAINING;
            case DELETED -> ReportedState.DELETED;
        };
    }
}
