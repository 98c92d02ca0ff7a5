package dev.covey.master.guests.backups;

import dev.covey.master.platform.health.ConditionType;
import dev.covey.master.platform.health.HealthContext;
import dev.covey.master.platform.health.HealthFinding;
import dev.covey.master.platform.health.HealthRule;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.HealthCondition.Impact;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.RepositorySpec;
import java.util.stream.Stream;

/** What can be wrong with the backups of instances and volumes. */
public final class RepositoryHealthRule {
    private static final ConditionType DAMAGED = ConditionType.of("repository_check_failed", Impact.WARNING);
    private static final ConditionType FAILED = ConditionType.of("backup_failed", Impact.WARNING);
    private static final ConditionType UNCOVERED = ConditionType.of("data_not_backed_up", Impact.ADVICE);

    /** The rule for repositories. */
    public static final HealthRule REPOSITORIES =
            HealthRule.forEach(GuestKinds.REPOSITORY, RepositoryHealthRule::inspect);

    /** Finds the data that no schedule saves. */
    public static final HealthRule COVERAGE = HealthRule.forEach(
            CoreKinds.OWN_CLUSTER,
            (cluster, context) -> new BackupCoverage(context.resources())
                    .uncovered().stream().map(text -> UNCOVERED.on(cluster, text)));

    private RepositoryHealthRule() {}

    /** The cluster's own backup fails with that of its repository. */
    private static Stream<HealthFinding> inspect(Resource<RepositorySpec, NoStatus> resource, HealthContext context) {
        BackupRepository repository = BackupRepository.of(resource);
        return Stream.concat(
                Stream.of(repository.error(context.resources(), RepositoryJob.Action.VERIFY))
                        .filter(error -> !error.isEmpty())
                        .map(error -> DAMAGED.on(
                                        resource,
                                        "Backup repository '%s' failed its last check.".formatted(resource.name()))
                                .because(error)),
                repository
                        .scheduled(context.resources(), RepositoryJob.Action.SAVE)
                        .failure()
                        .filter(_ -> !resource.spec().isOfCluster()
                                && resource.spec().schedule().everyHours() > 0)
                        .stream()
                        .map(error -> FAILED.on(
                                        resource,
                                        "The last scheduled backup to '%s' failed.".formatted(resource.name()))
                                .because(error)));
    }
}
