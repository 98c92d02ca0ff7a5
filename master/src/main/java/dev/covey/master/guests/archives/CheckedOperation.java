package dev.covey.master.guests.archives;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.function.BiConsumer;

/**
 * Starts an operation unless a check refuses it.
 *
 * @param check throws a problem, or adds conditions to the transaction
 */
public record CheckedOperation(String verb, StartOperation start, BiConsumer<Resources, TransactionBuilder> check)
        implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        CommandPlan plan = start.plan(context);
        check.accept(context.resources(), plan.builder());
        return plan;
    }
}
