package dev.covey.master.backups;

import dev.covey.master.platform.operations.DueOperation;
import dev.covey.model.BackupSchedule;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Type;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreView;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Starts scheduled backups when they are due. */
public final class BackupsController implements Controller {

    private static final String SELF = "self";
    private static final Duration OFTEN = Duration.ofHours(1);

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(Kind.CLUSTER), Key.specPrefix(Kind.OPERATION), Key.statusPrefix(Kind.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.creation(Kind.OPERATION));
    }

    @Override
    public Collection<String> keys(StoreView view) {
        return List.of(SELF);
    }

    @Override
    public Collection<String> touched(RowChange change, StoreView view) {
        return List.of(SELF);
    }

    @Override
    public ReconcilePlan reconcile(String key, ReconcileContext context) {
        Resources resources = new Resources(context.untrackedView());
        if (isBeingDeleted(resources)) {
            return ReconcilePlan.later(OFTEN);
        }
        BackupHistory saved = BackupHistory.of(resources);
        Duration left =
                saved.next().map(due -> Duration.between(context.time(), due)).orElse(OFTEN);
        if (left.isPositive()) {
            return ReconcilePlan.later(left.compareTo(OFTEN) < 0 ? left : OFTEN);
        }
        BackupSchedule schedule = saved.schedule().orElseThrow();
        return ReconcilePlan.of(begin(schedule, saved.next().orElseThrow(), context), "a backup is due");
    }

    private static TransactionBuilder begin(BackupSchedule schedule, Instant due, ReconcileContext context) {
        return new DueOperation(BackupSchedule.OPERATION, schedule.to(), Map.of()).begin(context, "due " + due);
    }

    /** The final backup of a deleted cluster must stay the newest, and must not be pruned. */
    private static boolean isBeingDeleted(Resources resources) {
        return resources.list(Type.OPERATION).stream()
                .filter(each -> each.spec().type().equals(OperationSpec.CLUSTER_DELETE))
                .flatMap(each -> each.status().stream())
                .map(OperationStatus::state)
                .anyMatch(state -> state == OperationStatus.State.RUNNING || state == OperationStatus.State.SUCCEEDED);
    }
}
