package dev.covey.master.cluster.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.model.json.EnumNames;

/**
 * Retries an operation that has failed or was cancelled.
 *
 * @param operation id or name
 */
public record RetryOperation(String operation) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "retry";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OperationSpec, OperationStatus> old = context.resources().find(CoreKinds.OPERATION, operation);
        OperationStatus.State state = old.status()
                .filter(s -> s.attempt() == old.spec().attempt())
                .map(OperationStatus::state)
                .orElse(OperationStatus.State.PENDING);
        if (state != OperationStatus.State.FAILED && state != OperationStatus.State.CANCELLED) {
            throw CommandPreconditions.conflict(
                    "not_failed",
                    "Only a failed operation can be retried, and '%s' is %s. Wait for it to finish."
                            .formatted(old.name(), EnumNames.of(state)));
        }
        if (old.spec().confirmation().isPresent()) {
            throw CommandPreconditions.conflict(
                    "needs_new_code",
                    "Cannot retry operation '%s': it had a single-use code.".formatted(old.name())
                            + " Start a new one.");
        }
        OperationSpec spec = old.spec().nextAttempt();
        return CommandPlan.of(context.newTransaction().update(old, spec), old.key(), "attempt " + spec.attempt());
    }
}
