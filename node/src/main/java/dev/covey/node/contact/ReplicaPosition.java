package dev.covey.node.contact;

import dev.covey.master.platform.version.RecoveryRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The epoch and position that a master reports for its database replica.
 *
 * @param node its node id
 * @param quorum whether a majority confirms what it has
 * @param leader the leader that it knows of; empty for none
 * @param term its current Raft term
 * @param changedAt cluster time of the last change that it has
 * @param recoveries all forced recoveries of its cluster, oldest first
 */
public record ReplicaPosition(
        String node,
        long incarnation,
        boolean quorum,
        String leader,
        long term,
        long revision,
        Optional<Instant> changedAt,
        List<ForcedRecovery> recoveries) {

    /** Copies the list. */
    public ReplicaPosition {
        recoveries = List.copyOf(recoveries);
    }

    /**
     * A forced recovery.
     *
     * @param incarnation the incarnation it started
     * @param survivor the master that continued
     * @param lost the excluded masters
     * @param had the state of the survivor's log
     */
    public record ForcedRecovery(
            long incarnation, Instant at, String survivor, List<String> lost, RecoveryRecord.LogPosition had) {

        /** Copies the list. */
        public ForcedRecovery {
            lost = List.copyOf(lost);
        }
    }

    /** Returns the forced recovery that excluded a node, if any. */
    public Optional<ForcedRecovery> recoveryExcluding(String outside) {
        return recoveries.reversed().stream()
                .filter(r -> r.lost().contains(outside))
                .findFirst();
    }
}
