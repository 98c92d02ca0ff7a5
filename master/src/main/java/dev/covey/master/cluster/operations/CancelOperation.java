package dev.covey.master.cluster.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Asks an operation to stop; it does so before its next step.
 *
 * @param operation id or name
 */
public record CancelOperation(String operation) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "cancel";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OperationSpec, OperationStatus> old =
                context.actor().find(context.resources(), CoreKinds.OPERATION, operation);
        OperationSpec was = old.spec();
        requireStarterOrAdmin(was, context.actor());
        boolean ended = old.status()
                .filter(s -> s.attempt() == was.attempt())
                .map(s -> s.state().ended())
                .orElse(false);
        if (ended) {
            throw CommandPreconditions.conflict("ended", "Operation '" + old.name() + "' has already ended.");
        }
        TransactionBuilder builder = context.newTransaction();
        if (!was.cancelled()) {
            builder.update(old, was.asCancelled());
        }
        return CommandPlan.of(builder, old.key(), was.type() + " " + was.subject());
    }

    /** Other roles cancel only the operations that they have started. */
    private static void requireStarterOrAdmin(OperationSpec operation, CommandActor actor) {
        if (!operation.actor().equals(actor.name())) {
            actor.require(AccessRole.ADMIN);
        }
    }
}
