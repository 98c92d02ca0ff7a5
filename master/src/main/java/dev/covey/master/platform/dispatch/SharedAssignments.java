package dev.covey.master.platform.dispatch;

import dev.covey.runtime.resource.Resources;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.util.Collections;
import java.util.NavigableMap;

/**
 * Numbered assignments that many nodes receive, selected by the tags of each node's own items. There are too many to
 * copy for each node, so each node's feed iterates over the shared collection. Called on the dispatcher's thread.
 */
public interface SharedAssignments {

    /** One assignment. */
    interface SharedItem {
        /** Returns its number, which is positive. */
        long number();

        /** Returns its wire form for a node. Its hash must be the same for all nodes. */
        Item item(String node);

        /** Returns its contribution to a node's set hash; empty if the node does not receive it. */
        SetHash shareOf(NodeAssignments node);
    }

    /** Returns all assignments by number, including those that no node receives. */
    NavigableMap<Long, ? extends SharedItem> byNumber();

    /** Returns the item key for a number, even if that assignment is gone. */
    String key(long number);

    /** Returns the hash of all assignments that a node receives. */
    SetHash hash(NodeAssignments node);

    /** Queues the assignments that a node gains or loses because its own items have changed. */
    void nodeChanged(NodeAssignments before, NodeAssignments now, AssignmentFeed feed);

    /** Replaces the numbers in a node's message with names, which nodes do not know. */
    default String withNames(String message, Resources resources) {
        return message;
    }

    /** For a cluster in which no product shares items among nodes. */
    SharedAssignments NONE = new SharedAssignments() {
        @Override
        public NavigableMap<Long, ? extends SharedItem> byNumber() {
            return Collections.emptyNavigableMap();
        }

        @Override
        public String key(long number) {
            throw new IllegalArgumentException("no shared item " + number);
        }

        @Override
        public SetHash hash(NodeAssignments node) {
            return SetHash.EMPTY;
        }

        @Override
        public void nodeChanged(NodeAssignments before, NodeAssignments now, AssignmentFeed feed) {}
    };
}
