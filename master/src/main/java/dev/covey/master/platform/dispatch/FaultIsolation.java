package dev.covey.master.platform.dispatch;

import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.RowFaults;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the dispatcher working beside unreadable rows. A worker deletes what is no longer assigned to it, so an
 * assignment that cannot be built must not look deleted. Within a term, the catalog keeps its last version. A new term
 * has none, so it <em>holds</em> the assignments of the workers that may have it: they keep what they have, as if no
 * master ran. For one thread.
 */
public final class FaultIsolation {

    /** What a node keeps unchanged, in increasing order. It is decided before the node's session starts. */
    enum Hold {
        NOTHING,
        /** The node still gets the {@link SharedAssignments}. */
        OWN_ITEMS,
        /** It is not even known which shared assignments the node needs. */
        EVERYTHING;

        private Hold max(Hold other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    private final RowFaults faults;
    private final Map<String, UnreadableRowException> met = new HashMap<>();
    private final Set<String> heldNodes = new HashSet<>();
    private Hold onAllNodes = Hold.NOTHING;

    FaultIsolation(RowFaults faults) {
        this.faults = faults;
    }

    /** Runs work, and returns false if it ended at an unreadable row. The dispatcher starts over after its repair. */
    public boolean run(Runnable work) {
        try {
            work.run();
            return true;
        } catch (UnreadableRowException e) {
            faults.report(e);
            met.put(e.row().key(), e);
            return false;
        }
    }

    /**
     * Holds the own items of the nodes whose ids occur in these rows, and returns those ids. It searches the rows'
     * bytes, because any of them may be unreadable.
     */
    List<String> holdNodesIn(StoreView view, Stream<String> rows) {
        String text = rows.flatMap(key -> view.get(key).stream())
                .map(row -> new String(row.value(), StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        List<String> nodes =
                view.ids(CoreKinds.NODE).stream().filter(text::contains).toList();
        heldNodes.addAll(nodes);
        return nodes;
    }

    void holdAll(Hold hold) {
        onAllNodes = onAllNodes.max(hold);
    }

    Hold holdOf(String node) {
        return onAllNodes.max(heldNodes.contains(node) ? Hold.OWN_ITEMS : Hold.NOTHING);
    }

    /** Returns whether a row that has stopped some work has changed since. */
    boolean isAnyRepaired(StoreView view) {
        return met.values().stream().anyMatch(fault -> !fault.persistsIn(view));
    }

    void clear() {
        met.clear();
        heldNodes.clear();
        onAllNodes = Hold.NOTHING;
    }
}
