package dev.covey.model.guests.storage;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.cluster.BackupSchedule;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Which instances are backed up to a repository, how often, and which backups stay. A backup stays if any rule keeps
 * it.
 *
 * @param everyHours 0 for on demand only.
 * @param verifyEveryHours Hours between checks, which read all data; 0 for on demand only.
 * @param instances Names; empty for all.
 * @param keepLast The newest backups of each instance.
 * @param keepHourly For how many hours with a backup to keep the last one. The daily, weekly and monthly rules work
 *     alike.
 */
@Copyable
public record RepositorySchedule(
        int everyHours,
        int verifyEveryHours,
        List<String> instances,
        int keepLast,
        int keepHourly,
        int keepDaily,
        int keepWeekly,
        int keepMonthly)
        implements RepositoryScheduleBuilder.With {
    /** The schedule of a new repository: on demand only. */
    public static final RepositorySchedule DEFAULT = new RepositorySchedule(0, 0, List.of(), 3, 0, 7, 4, 6);

    /** The schedule of a repository that already had backups when it was added: they stay until a user decides. */
    public static final RepositorySchedule KEEP_ALL =
            new RepositorySchedule(0, 0, List.of(), BackupSchedule.MAX_KEPT, 0, 7, 4, 6);

    /** The most instances that a schedule or a request can name. */
    public static final int MAX_INSTANCES = 200;

    public RepositorySchedule {
        FieldChecks.range("everyHours", everyHours, 0, BackupSchedule.MAX_HOURS);
        FieldChecks.range("verifyEveryHours", verifyEveryHours, 0, BackupSchedule.MAX_HOURS);
        instances = instances.stream().distinct().toList();
        FieldChecks.maxCount("instances", instances.size(), MAX_INSTANCES);
        FieldChecks.range("keepLast", keepLast, 1, BackupSchedule.MAX_KEPT);
        FieldChecks.range("keepHourly", keepHourly, 0, BackupSchedule.MAX_KEPT);
        FieldChecks.range("keepDaily", keepDaily, 0, BackupSchedule.MAX_KEPT);
        FieldChecks.range("keepWeekly", keepWeekly, 0, BackupSchedule.MAX_KEPT);
        FieldChecks.range("keepMonthly", keepMonthly, 0, BackupSchedule.MAX_KEPT);
    }

    /** Returns a copy with other names for its instances. */
    public RepositorySchedule naming(UnaryOperator<String> name) {
        return withInstances(instances.stream().map(name).toList());
    }
}
