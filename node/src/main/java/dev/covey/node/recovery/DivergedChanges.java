package dev.covey.node.recovery;

import dev.covey.master.cluster.recovery.LostChange;
import dev.covey.master.platform.version.RecoveryRecord;
import dev.covey.node.directory.DataDirectory;
import dev.covey.runtime.keyspace.KeyEvent;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeySpace;
import dev.covey.runtime.keyspace.KeySpaceCommit;
import dev.covey.runtime.keyspace.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The changes that an excluded master has and the survivor of a quorum recovery lacked.
 *
 * @param exact false if deletions may be missing, or if the survivor may have some of the changes
 */
public record DivergedChanges(List<LostChange> changes, boolean exact) {

    /** Copies the list. */
    public DivergedChanges {
        changes = List.copyOf(changes);
    }

    /** Compares a stopped master's database with what the survivor had. */
    public static DivergedChanges of(DataDirectory directory, String node, RecoveryRecord.LogPosition position) {
        long shared = position.committed();
        KeySpace keys = new StoppedMaster(directory, node)
                .store()
                .read(directory.store(), shared)
                .keys();
        if (shared >= keys.floor()) {
            return new DivergedChanges(
                    LostChange.of(keys.commitsAfter(shared, KeyRange.all(), Integer.MAX_VALUE)),
                    shared == position.last());
        }
        // The history is compacted, but each row still says when it was last written.
        Map<Long, List<KeyEvent>> written = new TreeMap<>();
        for (KeyValue row : keys.list(KeyRange.all())) {
            if (row.modRevision() > shared) {
                written.computeIfAbsent(row.modRevision(), _ -> new ArrayList<>())
                        .add(new KeyEvent(KeyEvent.Kind.PUT, row, null));
            }
        }
        return new DivergedChanges(
                LostChange.of(written.entrySet().stream()
                        .map(each -> new KeySpaceCommit(each.getKey(), each.getValue()))
                        .toList()),
                false);
    }
}
