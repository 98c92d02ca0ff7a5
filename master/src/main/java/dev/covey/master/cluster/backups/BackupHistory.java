package dev.covey.master.cluster.backups;

import dev.covey.master.cluster.certificates.StartRotation;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.OperationStatus.State;
import dev.covey.runtime.resource.Resources;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The backup schedule and the results of recent backups.
 *
 * @param schedule the destination and times of backups; empty if none is configured
 * @param operations the backup operations, including failed ones, newest first
 * @param outdatedAt when the CA was last rotated, after which nodes would not trust a cluster from an older backup, or
 *     the master was swapped, whose directory has the older backups
 */
public record BackupHistory(
        Optional<BackupSchedule> schedule,
        List<Resource<OperationSpec, OperationStatus>> operations,
        Optional<Instant> outdatedAt,
        ZoneId zone) {

    /** The parameters of a backup; {@code to} overrides the configured destination. */
    @StoredAt("parameters/backup")
    record Parameters(Optional<String> to) {}

    private static final Duration AGAIN = Duration.ofHours(1);

    /** Copies the list. */
    public BackupHistory {
        operations = List.copyOf(operations);
    }

    /** Reads the backup history from the store. */
    public static BackupHistory of(Resources resources) {
        return new BackupHistory(
                resources.list(CoreKinds.OWN_CLUSTER).stream()
                        .findFirst()
                        .flatMap(cluster -> cluster.spec().backups()),
                resources.list(CoreKinds.OPERATION).stream()
                        .filter(operation -> isUsual(operation.spec()))
                        .sorted(Comparator.comparing(BackupHistory::begun).reversed())
                        .toList(),
                resources.list(CoreKinds.OPERATION).stream()
                        .filter(operation -> Set.of(StartRotation.AUTHORITY, OperationSpec.MASTER_SWAP)
                                        .contains(operation.spec().type())
                                && state(operation) == State.SUCCEEDED)
                        .flatMap(operation -> operation.status().orElseThrow().stages().stream())
                        .flatMap(stage -> stage.endedAt().stream())
                        .max(Comparator.naturalOrder()),
                resources.timeZone());
    }

    private static boolean isUsual(OperationSpec operation) {
        return operation.type().equals(BackupSchedule.OPERATION)
                && OperationParameters.of(operation, Parameters.class).to().isEmpty();
    }

    private static Instant begun(Resource<OperationSpec, OperationStatus> operation) {
        return operation.meta().createdAt();
    }

    private static State state(Resource<OperationSpec, OperationStatus> operation) {
        return operation
                .status()
                .filter(s -> s.attempt() == operation.spec().attempt())
                .map(OperationStatus::state)
                .orElse(State.PENDING);
    }

    /** Returns when the latest successful backup started. */
    public Optional<Instant> lastGood() {
        return operations.stream()
                .filter(operation -> state(operation) == State.SUCCEEDED)
                .findFirst()
                .map(BackupHistory::begun);
    }

    /** Returns why the latest finished backup failed; empty if it did not. */
    public Optional<String> failure() {
        return operations.stream()
                .filter(operation -> state(operation).ended())
                .findFirst()
                .filter(operation -> state(operation) == State.FAILED)
                .flatMap(Resource::status)
                .map(OperationStatus::result);
    }

    /**
     * Returns when the next backup is due, possibly in the past; empty if one is running or none is scheduled. An
     * unsuccessful backup is retried after an hour, and one follows each rotation of the CA and each swap.
     */
    public Optional<Instant> next() {
        Optional<Duration> period = period();
        if (period.isEmpty() || operations.isEmpty()) {
            return period.flatMap(_ -> schedule).map(BackupSchedule::since);
        }
        var newest = operations.getFirst();
        if (!state(newest).ended()) {
            return Optional.empty();
        }
        Instant regular = state(newest) == State.SUCCEEDED
                ? schedule.orElseThrow().after(begun(newest), zone)
                : begun(newest).plus(AGAIN);
        return outdatedAt
                .filter(at -> at.isAfter(begun(newest)) && at.isBefore(regular))
                .or(() -> Optional.of(regular));
    }

    private Optional<Duration> period() {
        return schedule.map(BackupSchedule::everyHours)
                .filter(hours -> hours > 0)
                .map(Duration::ofHours);
    }

    /** Returns since when no backup has succeeded, if that is more than two periods ago. */
    public Optional<Instant> overdue(Instant now) {
        return period().flatMap(each -> lastGood()
                .or(() -> schedule.map(BackupSchedule::since))
                .filter(last -> now.isAfter(last.plus(each.multipliedBy(2)))));
    }
}
