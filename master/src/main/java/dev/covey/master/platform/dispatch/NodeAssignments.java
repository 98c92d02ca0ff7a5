package dev.covey.master.platform.dispatch;

import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The items assigned to one node, excluding the shared ones.
 *
 * @param items by the key of their item
 * @param tags of all its items
 */
public record NodeAssignments(Map<String, AssignedItem> items, Set<String> tags) {
    static final NodeAssignments EMPTY = new NodeAssignments(Map.of(), Set.of());

    /** An assignment in wire form, with its hash and tags. */
    public record AssignedItem(Item item, SetHash hash, Set<String> tags) {
        AssignedItem(PlacedItem placed) {
            this(placed.item(), SetHash.of(placed.item()), placed.tags());
        }
    }

    public NodeAssignments {
        items = Map.copyOf(items);
        tags = Set.copyOf(tags);
    }

    /** Returns a copy with an item replaced, or removed if null. */
    NodeAssignments with(String key, @Nullable AssignedItem assignedItem) {
        Map<String, AssignedItem> all = new TreeMap<>(items);
        if (assignedItem == null) {
            all.remove(key);
        } else {
            all.put(key, assignedItem);
        }
        return new NodeAssignments(
                all, all.values().stream().flatMap(t -> t.tags().stream()).collect(Collectors.toSet()));
    }

    /** Returns an item's hash, or the empty hash if it is absent. */
    SetHash hash(String key) {
        AssignedItem assignedItem = items.get(key);
        return assignedItem == null ? SetHash.EMPTY : assignedItem.hash();
    }
}
