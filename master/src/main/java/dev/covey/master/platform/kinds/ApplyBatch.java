package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;

/**
 * Makes the writes of one batch of a bulk operation, and takes it out of the queue.
 *
 * @param total the number of the operation's items
 */
record ApplyBatch(BulkAction<?, ?> change, String operation, StoreRow row, BulkQueue.Batch batch, int total)
        implements Command {

    @Override
    public Kind kind() {
        return change.kind().kind();
    }

    @Override
    public String verb() {
        return change.table().isPresent() ? KindWrite.UPDATE : change.verb();
    }

    @Override
    public boolean isAudited() {
        return !CommandBatch.auditsEach(total);
    }

    /** Each item passes the check by itself. */
    @Override
    public boolean isEssential() {
        return true;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        StoreView view = context.resources().view();
        Resource<OperationSpec, OperationStatus> running = context.resources().require(CoreKinds.OPERATION, operation);
        if (running.spec().cancelled()) {
            throw CommandPreconditions.conflict("cancelled", "The operation was cancelled.");
        }
        if (view.get(row.key()).isEmpty()) {
            return CommandPlan.of(context.newTransaction(), running.key(), ""); // an earlier master's commit came late
        }
        var writes = new CommandBatch(
                batch.items().stream()
                        .map(item -> change.entry(item, batch.body(), context))
                        .toList(),
                total);
        CommandPlan plan = writes.plan(context);
        // A full database is no fault of the items, so they wait for a retry.
        writes.results().stream()
                .flatMap(item -> item.problem().stream())
                .filter(problem -> problem.code().equals("quota"))
                .findFirst()
                .ifPresent(problem -> {
                    throw new ProblemException(new Problem.LimitReached(problem.code(), problem.detail()));
                });
        plan.builder().expect(running.key().specRow(), running.revision());
        BulkQueue.finish(plan.builder(), view, operation, row, writes.results());
        return plan;
    }
}
