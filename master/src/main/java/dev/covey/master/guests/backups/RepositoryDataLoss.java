package dev.covey.master.guests.backups;

import dev.covey.master.platform.command.DataLossRule;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySchedule;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.Stream;

/** The changes that delete backups of instances. Removing a repository leaves its backups where they are. */
public final class RepositoryDataLoss {
    /** The rules, for the API's command runner. */
    public static final List<DataLossRule> RULES = List.of(
            StartOperation.destroying(RepositoryJob.Action.DELETE.type, (operation, _) -> ofDeletion(operation)),
            new DataLossRule(GuestKinds.REPOSITORY, RepositoryDataLoss::ofRetention),
            new DataLossRule(CoreKinds.NODE, RepositoryDataLoss::ofNode));

    private RepositoryDataLoss() {}

    private static String ofDeletion(OperationSpec operation) {
        var asked = OperationParameters.of(operation, RepositoryJob.Parameters.class);
        return "Backup %s is deleted from repository '%s'."
                .formatted(asked.backup().orElseThrow(), asked.repository());
    }

    private static Stream<String> ofNode(String id, Resources before, Resources after) {
        return before.stream(GuestKinds.REPOSITORY)
                .filter(repository -> repository.spec().node().equals(id)
                        && repository.spec().bucket().isEmpty()
                        && after.get(CoreKinds.NODE, id).isEmpty())
                .map(repository ->
                        "The backups in repository '%s' leave the cluster with this worker, which has them in %s."
                                .formatted(repository.name(), repository.spec().to()))
                .sorted();
    }

    private static Stream<String> ofRetention(String id, Resources before, Resources after) {
        return before.get(GuestKinds.REPOSITORY, id).stream()
                .map(BackupRepository::of)
                .filter(old -> after.get(GuestKinds.REPOSITORY, id)
                        .filter(next ->
                                keepsFewer(next.spec().schedule(), old.spec().schedule()))
                        .isPresent())
                .filter(old -> mayHaveBackups(old, before))
                .map(old ->
                        "The next backup to repository '%s' deletes the backups that the shorter retention does not keep."
                                .formatted(old.name()));
    }

    /** Only a worker can list the backups. Old operations are pruned, so they alone do not tell either. */
    private static boolean mayHaveBackups(BackupRepository repository, Resources resources) {
        return !repository.spec().schedule().equals(RepositorySchedule.DEFAULT)
                || repository
                        .history(resources, each -> each.spec().type().endsWith("-backup"))
                        .newest()
                        .isPresent();
    }

    private static boolean keepsFewer(RepositorySchedule next, RepositorySchedule old) {
        return next.keepLast() < old.keepLast()
                || next.keepHourly() < old.keepHourly()
                || next.keepDaily() < old.keepDaily()
                || next.keepWeekly() < old.keepWeekly()
                || next.keepMonthly() < old.keepMonthly();
    }
}
