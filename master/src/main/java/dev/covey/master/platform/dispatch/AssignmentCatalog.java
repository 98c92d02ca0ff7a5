package dev.covey.master.platform.dispatch;

import dev.covey.model.Key;
import dev.covey.wire.SetHash;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Indexes assignments by the nodes they are assigned to. For one thread. */
public final class AssignmentCatalog {

    private final SharedAssignments shared;
    private final FaultIsolation isolation;
    private final Map<String, NodeAssignments> nodes = new HashMap<>();
    private final Map<String, String> places = new HashMap<>();

    AssignmentCatalog(SharedAssignments shared, FaultIsolation isolation) {
        this.shared = shared;
        this.isolation = isolation;
    }

    FaultIsolation isolation() {
        return isolation;
    }

    /** Returns the assignments that many nodes receive. */
    public SharedAssignments shared() {
        return shared;
    }

    /** Removes the nodes' own items. */
    void clear() {
        nodes.clear();
        places.clear();
        isolation.clear();
    }

    /** Returns a node's assignments other than the shared ones. */
    public NodeAssignments node(String id) {
        return nodes.getOrDefault(id, NodeAssignments.EMPTY);
    }

    /** The node that an inbound or an instance is on. */
    public Optional<String> nodeOf(Key thing) {
        return nodeOf(thing.toString());
    }

    /** The node that has the assignment with this key. */
    Optional<String> nodeOf(String itemKey) {
        return Optional.ofNullable(places.get(itemKey));
    }

    /** Returns the hash of a node's full assignment set. */
    SetHash hash(String node) {
        NodeAssignments set = node(node);
        SetHash hash = SetHash.EMPTY;
        for (NodeAssignments.AssignedItem item : set.items().values()) {
            hash = hash.xor(item.hash());
        }
        return hash.xor(shared.hash(set));
    }

    /** Assigns the item with a key to a node, or to none, without telling any agent. */
    public void place(String name, @Nullable PlacedItem placed) {
        String before = places.remove(name);
        if (before != null) {
            nodes.put(before, node(before).with(name, null));
        }
        if (placed != null) {
            NodeAssignments.AssignedItem item = new NodeAssignments.AssignedItem(placed);
            nodes.put(placed.node(), node(placed.node()).with(name, item));
            places.put(name, placed.node());
        }
    }
}
