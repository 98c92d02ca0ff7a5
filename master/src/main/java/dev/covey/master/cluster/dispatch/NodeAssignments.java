package dev.covey.master.cluster.dispatch;

import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The workloads assigned to one node, excluding users.
 *
 * @param items by the key of their item
 * @param routes that its inbounds are in
 * @param serves whether it has an inbound
 */
record NodeAssignments(Map<String, AssignedItem> items, Set<String> routes, boolean serves) {
    static final NodeAssignments EMPTY = new NodeAssignments(Map.of(), Set.of(), false);

    /** An assignment in wire form, with its hash. */
    record AssignedItem(Item item, SetHash hash) {
        AssignedItem(Item item) {
            this(item, SetHash.of(item));
        }
    }

    NodeAssignments {
        items = Map.copyOf(items);
        routes = Set.copyOf(routes);
    }

    /** Returns a copy with an item replaced, or removed if null. */
    NodeAssignments with(String key, @Nullable AssignedItem assignedItem) {
        Map<String, AssignedItem> all = new TreeMap<>(items);
        if (assignedItem == null) {
            all.remove(key);
        } else {
            all.put(key, assignedItem);
        }
        Set<String> routes = all.values().stream()
                .map(t -> t.item().getInbound().getRoute())
                .filter(r -> !r.isEmpty())
                .collect(Collectors.toSet());
        boolean serves = all.values().stream().anyMatch(t -> t.item().hasInbound());
        return new NodeAssignments(all, routes, serves);
    }

    /** Returns an item's hash, or the empty hash if it is absent. */
    SetHash hash(String key) {
        AssignedItem assignedItem = items.get(key);
        return assignedItem == null ? SetHash.EMPTY : assignedItem.hash();
    }
}
