package dev.covey.master.platform.version;

import dev.covey.model.Epoch;
import dev.covey.model.StoredAt;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreView;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Records a forced recovery or restore, in which one master continued alone, in the row {@code h/recovery/INCARNATION}.
 *
 * @param incarnation the incarnation it started
 * @param at the survivor's wall clock time, or the cluster time of the recovered data if that is later
 * @param by who ran it, such as {@code root@three}
 * @param survivor the surviving master's node id
 * @param name the survivor's name at the time
 * @param lost the excluded masters
 * @param had the survivor's log position
 */
@StoredAt(RecoveryRecord.PREFIX)
public record RecoveryRecord(
        long incarnation, Instant at, String by, String survivor, String name, List<Lost> lost, LogPosition had) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "h/recovery/";

    /** Copies the list. */
    public RecoveryRecord {
        lost = List.copyOf(lost);
    }

    /** A master that the recovery excluded. */
    public record Lost(String id, String name) {}

    /**
     * How far the survivor's copy reached, so that a lost master can list what only it has.
     *
     * @param committed the last revision that the survivor knew to be committed
     * @param last the last revision in its log; other masters may differ between the two
     */
    public record LogPosition(long committed, long last) {}

    /** Returns the time to record for a recovery of this data. The survivor's clock may be far behind. */
    public static Instant time(StoreView recovered, Instant wallClock) {
        return ClusterTime.read(recovered).filter(wallClock::isBefore).orElse(wallClock);
    }

    /** Returns all recoveries, oldest first. */
    public static List<RecoveryRecord> all(StoreView view) {
        return view.list(PREFIX).stream()
                .map(row -> row.decode(RecoveryRecord.class))
                .sorted(Comparator.comparingLong(RecoveryRecord::incarnation))
                .toList();
    }

    /** Returns whether a recovery or a restore came after a time, so that later changes may be forgotten. */
    public static boolean happenedSince(StoreView view, Instant time) {
        return all(view).stream().anyMatch(recovery -> recovery.at().isAfter(time));
    }

    /** Returns the latest recovery that excluded this master. */
    public static Optional<RecoveryRecord> without(StoreView view, String node) {
        return all(view).reversed().stream().filter(r -> r.excluded(node)).findFirst();
    }

    /** Returns whether this recovery excluded the master. */
    public boolean excluded(String node) {
        return lost.stream().anyMatch(one -> one.id().equals(node));
    }

    /** The change that writes it. */
    public RowMutation.Put put() {
        return new RowMutation.Put(PREFIX + incarnation, this);
    }

    /** Returns the explanation sent to a node that the cluster no longer knows. */
    public String explanation(String node) {
        return "A recovery on master '%s' began epoch %s at %s without "
                        .formatted(name, Epoch.name(incarnation), at.truncatedTo(ChronoUnit.SECONDS))
                + (excluded(node)
                        ? "this master. 'covey quorum diverged' lists what only it has."
                        : "this node: it was removed since, or joined after the recovered state.");
    }
}
