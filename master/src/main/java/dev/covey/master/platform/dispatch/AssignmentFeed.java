package dev.covey.master.platform.dispatch;

import com.google.protobuf.ByteString;
import dev.covey.master.platform.dispatch.FaultIsolation.Hold;
import dev.covey.model.Epoch;
import dev.covey.wire.SetHash;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.v1.Assignments;
import dev.covey.wire.v1.EpochMark;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Item;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Streams assignments to one agent: a full set first, then deltas. For one thread.
 *
 * <p>To send a full set, the feed iterates over the shared items in order of their numbers, while the catalog keeps
 * changing. If an item changes after the cursor has passed it, the feed sends the change as a delta afterwards. If an
 * item changes ahead of the cursor, the iteration picks up the change. The catalog is therefore never copied, and the
 * feed holds only one chunk and the keys that changed.
 */
public final class AssignmentFeed {
    private static final int CHUNK = 500;

    private enum Phase {
        SILENT,
        WALKING,
        /** The agent already has the right set, and is told so by a delta even if that is empty. */
        CONFIRMING,
        LIVE
    }

    private final String node;
    private final AssignmentCatalog catalog;
    private final AgentStream stream;
    private final EpochMark epoch;
    private Phase phase = Phase.SILENT;
    private long cursor;
    private SetHash sent = SetHash.EMPTY;

    /** The item hash that the agent holds for each changed shared item; the empty hash if it has none. */
    private final Map<Long, SetHash> changedShared = new LinkedHashMap<>();

    private final Map<String, SetHash> changedItems = new LinkedHashMap<>();

    AssignmentFeed(String node, AssignmentCatalog catalog, AgentStream stream, Epoch epoch) {
        this.node = node;
        this.catalog = catalog;
        this.stream = stream;
        this.epoch = EpochMark.newBuilder()
                .setIncarnation(epoch.incarnation())
                .setTerm(epoch.term())
                .build();
    }

    /**
     * Starts from the agent's reported set hash, which is empty if it has no assignments. The agent always gets an
     * answer: it deletes nothing on the strength of what it has read from its disk.
     */
    void start(ByteString applied) {
        if (sendsOwnItems() && !applied.isEmpty() && SetHash.from(applied).equals(catalog.hash(node))) {
            phase = Phase.CONFIRMING;
            sent = SetHash.from(applied);
        } else {
            startOver();
        }
    }

    /** Restarts with a full set. */
    void startOver() {
        phase = Phase.WALKING;
        cursor = -1;
        sent = SetHash.EMPTY;
        changedShared.clear();
        changedItems.clear();
    }

    /** Queues a changed shared item, given the hash that the agent holds for it. */
    public void sharedChanged(long number, SetHash had) {
        if (sendsDeltas() || (phase == Phase.WALKING && number <= cursor)) {
            changedShared.putIfAbsent(number, had);
        }
    }

    /** Queues a changed resource, given the hash that the agent holds for it. */
    void itemChanged(String key, SetHash had) {
        if (sendsOwnItems() && (sendsDeltas() || (phase == Phase.WALKING && cursor >= 0))) {
            changedItems.putIfAbsent(key, had);
        }
    }

    private boolean sendsOwnItems() {
        return catalog.isolation().holdOf(node) == Hold.NOTHING;
    }

    private Assignments.Builder newMessage() {
        return Assignments.newBuilder().setEpoch(epoch).setUsersOnly(!sendsOwnItems());
    }

    private boolean sendsDeltas() {
        return phase == Phase.CONFIRMING || phase == Phase.LIVE;
    }

    /** Returns whether there is anything to send. */
    boolean hasMore() {
        return phase == Phase.WALKING
                || phase == Phase.CONFIRMING
                || !changedShared.isEmpty()
                || !changedItems.isEmpty();
    }

    /** Sends until the stream applies back-pressure. */
    void pump() {
        if (bringsMostItems()) {
            startOver();
        }
        while (phase != Phase.SILENT
                && hasMore()
                && stream.ready()
                && catalog.isolation().holdOf(node) != Hold.EVERYTHING) {
            boolean expected = phase != Phase.LIVE;
            Assignments next = phase == Phase.WALKING ? walk() : delta();
            if (expected || next.getSetCount() + next.getRemoveCount() > 0) {
                stream.send(FromMaster.newBuilder().setAssignments(next).build());
            }
        }
    }

    /**
     * An agent applies each delta by itself, and a full set at once. So a worker's first inbound opens with all its
     * users, instead of being reported as active while they are added one by one.
     */
    private boolean bringsMostItems() {
        return phase == Phase.LIVE
                && !changedItems.isEmpty()
                && changedShared.size()
                        > Math.max(CHUNK, catalog.shared().byNumber().size() / 2);
    }

    private Assignments walk() {
        Assignments.Builder chunk = newMessage().setFull(true);
        NodeAssignments set = catalog.node(node);
        if (cursor < 0 && sendsOwnItems()) {
            set.items().values().forEach(t -> give(chunk, t.item(), t.hash()));
        }
        cursor = Math.max(cursor, 0);
        for (SharedAssignments.SharedItem assignment :
                catalog.shared().byNumber().tailMap(cursor, false).values()) {
            if (chunk.getSetCount() >= CHUNK) {
                return chunk.setMore(true).build();
            }
            SetHash share = assignment.shareOf(set);
            if (!share.equals(SetHash.EMPTY)) {
                give(chunk, assignment.item(node), share);
            }
            cursor = assignment.number();
        }
        phase = Phase.LIVE;
        return chunk.setResultsIn(sent.bytes()).build();
    }

    private void give(Assignments.Builder chunk, Item item, SetHash hash) {
        chunk.addSet(item);
        sent = sent.xor(hash);
    }

    private Assignments delta() {
        Assignments.Builder delta = newMessage().setAppliesTo(sent.bytes());
        NodeAssignments set = catalog.node(node);
        for (Map.Entry<String, SetHash> changed : changedItems.entrySet()) {
            NodeAssignments.AssignedItem now = set.items().get(changed.getKey());
            SetHash hash = now == null ? SetHash.EMPTY : now.hash();
            if (change(delta, changed.getKey(), changed.getValue(), hash) && now != null) {
                delta.addSet(now.item());
            }
        }
        changedItems.clear();
        var left = changedShared.entrySet().iterator();
        while (left.hasNext() && delta.getSetCount() + delta.getRemoveCount() < CHUNK) {
            Map.Entry<Long, SetHash> changed = left.next();
            SharedAssignments.SharedItem now = catalog.shared().byNumber().get(changed.getKey());
            SetHash hash = now == null ? SetHash.EMPTY : now.shareOf(set);
            if (change(delta, catalog.shared().key(changed.getKey()), changed.getValue(), hash) && now != null) {
                delta.addSet(now.item(node));
            }
            left.remove();
        }
        phase = Phase.LIVE;
        return delta.setResultsIn(sent.bytes()).build();
    }

    /** Returns true if the item is to be set; removes it where it is gone. */
    private boolean change(Assignments.Builder delta, String key, SetHash had, SetHash hash) {
        if (had.equals(hash)) {
            return false;
        }
        sent = sent.xor(had).xor(hash);
        if (hash.equals(SetHash.EMPTY)) {
            delta.addRemove(key);
            return false;
        }
        return true;
    }
}
