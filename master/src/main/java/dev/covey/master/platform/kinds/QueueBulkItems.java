package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import java.util.List;
import java.util.Optional;

/**
 * Gives a bulk operation more items.
 *
 * @param operation its id; empty to start one
 * @param last whether the operation may begin to write
 */
record QueueBulkItems(
        BulkQueue queue,
        BulkAction<?, ?> change,
        Optional<String> operation,
        List<BulkQueue.Batch> batches,
        boolean last)
        implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public boolean isAudited() {
        return operation.isEmpty();
    }

    /** A full database must still let its users be deleted. */
    @Override
    public boolean isEssential() {
        return change.verb().equals(KindWrite.DELETE);
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        BulkParameters parameters = BulkParameters.of(change, context.actor());
        String subject =
                change.kind().kind().plural() + ": " + (change.table().isPresent() ? "import CSV" : change.verb());
        CommandPlan plan = operation
                .map(id -> goOn(id, parameters, context))
                .orElseGet(() -> new StartOperation(context.ids().id(), OperationSpec.BULK_CHANGE, subject, parameters)
                        .plan(context));
        queue.append(plan.builder(), context.resources().view(), plan.subject().id(), batches, last);
        return plan;
    }

    private static CommandPlan goOn(String id, BulkParameters parameters, CommandContext context) {
        Resource<OperationSpec, OperationStatus> started =
                context.actor().find(context.resources(), CoreKinds.OPERATION, id);
        FieldChecks.require(
                BulkParameters.isOwnedBy(started.spec(), context.actor())
                        && OperationParameters.of(started.spec(), BulkParameters.class)
                                .equals(parameters),
                "operation",
                "must be one that you have started with the same action.");
        if (started.spec().cancelled()
                || started.status().filter(status -> status.state().ended()).isPresent()
                || BulkProgress.of(context.resources().view(), started.id()).complete()) {
            throw CommandPreconditions.conflict(
                    "ended", "Operation '%s' takes no more parts.".formatted(started.name()));
        }
        return CommandPlan.of(context.newTransaction(), started.key(), "");
    }
}
