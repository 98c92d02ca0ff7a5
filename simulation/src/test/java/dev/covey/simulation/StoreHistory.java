package dev.covey.simulation;

import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.store.memory.MemoryStore;
import dev.covey.simulation.store.SimulatedRaftGroup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Follows every replica of the store: tells of each revision when the first replica has it, and compares it with what
 * the others have. For one thread.
 */
final class StoreHistory {

    private final Consumer<RowChange> listener;
    private final Map<Long, List<RowChange>> revisions = new HashMap<>();
    private final Set<String> followed = new HashSet<>();
    private final List<String> breaches = new ArrayList<>();
    private long highest;

    StoreHistory(Consumer<RowChange> listener) {
        this.listener = listener;
    }

    /** Begins after what is there. */
    void follow(SimulatedRaftGroup group) {
        for (String member : group.members()) {
            MemoryStore store = group.cluster().store(member);
            highest = store.view().revision();
            follow(member, store, highest);
        }
    }

    /** Follows one that has nothing yet, unless it is followed. */
    void join(String member, SimulatedRaftGroup group) {
        if (!followed.contains(member)) {
            follow(member, group.cluster().store(member), 0);
        }
    }

    private void follow(String member, MemoryStore store, long after) {
        followed.add(member);
        long[] last = {after};
        store.watch(after, "", batch -> {
            switch (batch) {
                case WatchBatch.Changes changes -> {
                    if (changes.revision() <= last[0]) {
                        breaches.add(member + " went back to " + changes.revision());
                    }
                    last[0] = changes.revision();
                    seen(member, changes);
                }
                // A new incarnation has no history.
                case WatchBatch.Compacted(long floor) -> follow(member, store, floor);
                case WatchBatch.CutOff _ -> breaches.add(member + " cut off its watch");
                case WatchBatch.Bookmark _ -> {}
            }
        });
    }

    private void seen(String member, WatchBatch.Changes changes) {
        List<RowChange> rows = changes.rows();
        List<RowChange> known = revisions.putIfAbsent(changes.revision(), rows);
        if (known != null && !known.equals(rows)) {
            breaches.add(member + " differs at revision " + changes.revision());
        }
        if (changes.revision() > highest) {
            highest = changes.revision();
            rows.forEach(listener);
        }
    }

    /** The highest revision that any replica has. */
    long highest() {
        return highest;
    }

    /** What must not have happened. */
    List<String> breaches() {
        return List.copyOf(breaches);
    }
}
