package dev.covey.node.recovery;

import dev.covey.node.contact.ReplicaPosition;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.KeySpaceView;
import dev.covey.runtime.store.StoreView;
import dev.covey.store.OfflineStore;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The state of this master's database replica, for planning a recovery.
 *
 * @param quorum whether a majority confirms it
 * @param voters the node ids of the members that vote, as far as it knows
 * @param changedAt cluster time of the last change that it has
 * @param staleSeconds for how long no majority has confirmed the replica, if a running process can tell
 */
record LocalReplica(
        long incarnation,
        boolean quorum,
        Set<String> voters,
        long revision,
        Optional<Instant> changedAt,
        OptionalLong staleSeconds) {

    /** Creates the summary from a running master's report. */
    static LocalReplica of(ReplicaPosition position, Set<String> voters, OptionalLong staleSeconds) {
        return new LocalReplica(
                position.incarnation(),
                position.quorum(),
                voters,
                position.revision(),
                position.changedAt(),
                staleSeconds);
    }

    /** Creates the summary from the database on disk. */
    static LocalReplica of(OfflineStore.Contents disk) {
        StoreView view = new KeySpaceView(disk.keys());
        return new LocalReplica(
                view.incarnation(),
                false,
                disk.voters(),
                view.revision(),
                ClusterTime.read(view),
                OptionalLong.empty());
    }
}
