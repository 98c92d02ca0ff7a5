package dev.covey.master.platform.dispatch;

import dev.covey.wire.v1.Item;
import java.util.Set;

/**
 * An assignment and its node.
 *
 * @param tags select the {@link SharedAssignments} that the node receives because it has this item
 */
public record PlacedItem(String node, Item item, Set<String> tags) {
    public PlacedItem {
        tags = Set.copyOf(tags);
    }

    /** An assignment without tags. */
    public PlacedItem(String node, Item item) {
        this(node, item, Set.of());
    }
}
