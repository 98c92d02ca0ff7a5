package dev.covey.master.cluster.backups;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the change that deletes backups of the cluster: lowering the number of backups to keep, after a backup has
 * been saved.
 */
public final class BackupDataLoss {
    /** The rules, for the API's command runner. */
    public static final List<DataLossRule> RULES =
            List.of(new DataLossRule(CoreKinds.CLUSTER, BackupDataLoss::ofRetention));

    private BackupDataLoss() {}

    private static Stream<String> ofRetention(String id, Resources before, Resources after) {
        int kept = schedule(before, id).map(BackupSchedule::keep).orElse(0);
        return schedule(after, id).stream()
                .filter(next -> next.keep() < kept
                        && BackupHistory.of(before).lastGood().isPresent())
                .map(next ->
                        "The next backup of the cluster deletes all its backups but the newest %1$d, and the last one of each of %1$d days."
                                .formatted(next.keep()));
    }

    private static Optional<BackupSchedule> schedule(Resources resources, String id) {
        return resources
                .get(CoreKinds.OWN_CLUSTER, id)
                .flatMap(cluster -> cluster.spec().backups());
    }
}
