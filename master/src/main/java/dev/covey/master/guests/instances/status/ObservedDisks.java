package dev.covey.master.guests.instances.status;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A worker's report on the instances' own disks that the cluster searches for after a restore, in the row
 * {@code o/disks/NODE}. The content comes from the worker and is untrusted. The row exists only while such a disk is
 * searched for.
 *
 * @param incarnation of the cluster that received the report
 * @param found ids of the instances whose disks it has
 * @param missing ids of the instances that are assigned to it, and whose disks it does not have
 */
@StoredAt(ObservedDisks.PREFIX)
record ObservedDisks(long incarnation, List<String> found, List<String> missing) {

    static final String PREFIX = "o/disks/";

    /** Returns the reports of this incarnation by the ids of their workers. */
    static Map<String, ObservedDisks> all(StoreView view) {
        Map<String, ObservedDisks> all = new TreeMap<>();
        for (StoreRow row : view.list(PREFIX)) {
            ObservedDisks report = row.decode(ObservedDisks.class);
            if (report.incarnation() == view.incarnation()) {
                all.put(row.id(), report);
            }
        }
        return all;
    }
}
