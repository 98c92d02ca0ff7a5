package dev.covey.agent.platform.desired;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.agent.platform.disk.AppendOnlyLog;
import dev.covey.agent.platform.time.ClusterTimeEstimate;
import dev.covey.model.Epoch;
import dev.covey.wire.SetHash;
import dev.covey.wire.v1.Item;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Rebuilds the desired state from its log. It ignores everything from the first commit whose hash does not match. */
final class DesiredStateReplay {

    private final Map<String, Item> items = new HashMap<>();
    private final Map<String, Optional<Item>> open = new HashMap<>();
    private DesiredStateLog.Commit last =
            new DesiredStateLog.Commit(SetHash.EMPTY, Epoch.NONE, new ClusterTimeEstimate.Mark(0, 0));
    private boolean broken;
    private long itemRecords;

    Map<String, Item> items() {
        return items;
    }

    DesiredStateLog.Commit last() {
        return last;
    }

    /** Returns whether uncommitted or invalid records follow the last commit. */
    boolean unfinished() {
        return broken || !open.isEmpty();
    }

    /** Returns how many records set or remove an item. */
    long itemRecords() {
        return itemRecords;
    }

    void take(AppendOnlyLog.Entry entry) {
        if (entry.kind() != DesiredStateLog.COMMIT) {
            itemRecords++;
        }
        if (broken) {
            return;
        }
        switch (entry.kind()) {
            case DesiredStateLog.SET -> set(entry.body());
            case DesiredStateLog.REMOVE -> open.put(entry.body().toStringUtf8(), Optional.empty());
            case DesiredStateLog.COMMIT -> commit(DesiredStateLog.Commit.parse(entry.body()));
            default -> broken = true;
        }
    }

    private void set(ByteString body) {
        try {
            Item item = Item.parseFrom(body);
            open.put(item.getKey(), Optional.of(item));
        } catch (InvalidProtocolBufferException e) {
            broken = true;
        }
    }

    private void commit(DesiredStateLog.Commit commit) {
        SetHash sum = last.hash();
        for (Map.Entry<String, Optional<Item>> change : open.entrySet()) {
            Item before = items.get(change.getKey());
            sum = before == null ? sum : sum.xor(SetHash.of(before));
            sum = change.getValue().map(SetHash::of).map(sum::xor).orElse(sum);
        }
        if (!sum.equals(commit.hash())) {
            broken = true;
            return;
        }
        open.forEach((key, item) -> item.ifPresentOrElse(i -> items.put(key, i), () -> items.remove(key)));
        open.clear();
        last = commit;
    }
}
