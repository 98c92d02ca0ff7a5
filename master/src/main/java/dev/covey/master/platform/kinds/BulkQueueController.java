package dev.covey.master.platform.kinds;

import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerOutput;
import dev.covey.runtime.control.ReconcileContext;
import dev.covey.runtime.control.ReconcilePlan;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.StoreRow;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Deletes the rows of a bulk operation once the operation is gone. Keyed by operation id. */
public final class BulkQueueController implements Controller {

    private static final int MAX_AT_ONCE = 1000;

    @Override
    public String name() {
        return "bulk-queues";
    }

    @Override
    public Set<String> inputs() {
        return Set.of(Key.specPrefix(CoreKinds.OPERATION));
    }

    @Override
    public Set<ControllerOutput> outputs() {
        return Set.of(ControllerOutput.sharedRows(BulkQueue.PREFIX));
    }

    @Override
    public Collection<String> keys(Resources resources) {
        return resources.view().list(BulkProgress.PREFIX).stream()
                .map(StoreRow::id)
                .toList();
    }

    @Override
    public Collection<String> touched(RowChange change, Resources resources) {
        return change.row().isEmpty() ? List.of(change.id()) : List.of();
    }

    @Override
    public ReconcilePlan reconcile(String operation, ReconcileContext context) {
        String progress = BulkProgress.PREFIX + operation;
        if (context.resources().exists(CoreKinds.OPERATION, operation)
                || context.view().get(progress).isEmpty()) {
            return ReconcilePlan.NOTHING;
        }
        TransactionBuilder builder = context.newTransaction();
        Stream.concat(
                        Stream.of(BulkQueue.ITEMS, BulkQueue.REFUSALS)
                                .flatMap(prefix -> context.view().list(prefix + operation + "/").stream())
                                .map(StoreRow::key),
                        Stream.of(progress))
                .limit(MAX_AT_ONCE)
                .forEach(builder::delete);
        return ReconcilePlan.of(builder, "the operation is gone").withRequeueAfter(Duration.ofSeconds(1));
    }
}
