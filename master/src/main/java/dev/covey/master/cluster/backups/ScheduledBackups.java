package dev.covey.master.cluster.backups;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.Key;
import dev.covey.model.cluster.BackupSchedule;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.resource.Resources;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Schedules backups of the cluster. */
public final class ScheduledBackups implements RecurringOperation {

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.CLUSTER));
    }

    @Override
    public Optional<Run> next(String key, ReconcileContext context) {
        Resources resources = context.untrackedResources();
        if (isBeingDeleted(resources)) {
            return Optional.empty();
        }
        BackupHistory saved = BackupHistory.of(resources);
        return saved.next().map(due -> {
            String target = saved.schedule().orElseThrow().to();
            return new Run(due, new DueOperation(BackupSchedule.OPERATION, target, Map.of()), "due " + due);
        });
    }

    /** The final backup of a deleted cluster must stay the newest, and must not be pruned. */
    private static boolean isBeingDeleted(Resources resources) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(each -> each.spec().type().equals(OperationSpec.CLUSTER_DELETE))
                .flatMap(each -> each.status().stream())
                .map(OperationStatus::state)
                .anyMatch(state -> state == OperationStatus.State.RUNNING || state == OperationStatus.State.SUCCEEDED);
    }
}
