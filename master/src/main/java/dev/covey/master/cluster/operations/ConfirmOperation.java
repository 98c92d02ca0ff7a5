package dev.covey.master.cluster.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Kind;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.ConfirmationCode;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;

/**
 * Submits an operation's confirmation code. A wrong code is also committed and uses up one attempt. The operation's
 * status shows the result.
 *
 * @param operation id or name
 */
public record ConfirmOperation(String operation, String code, StoreSealer seals) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.OPERATION;
    }

    @Override
    public String verb() {
        return "confirm";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<OperationSpec, OperationStatus> old = context.resources().find(CoreKinds.OPERATION, operation);
        ConfirmationCode was = old.spec()
                .confirmation()
                .filter(c -> c.isOpen(context.now()) && !old.spec().cancelled())
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_code_awaited",
                        "Operation '%s' is not waiting for a code. Start it again.".formatted(old.name())));
        boolean right = Sha256Digests.constantTimeEquals(seals.open(old.key().specRow(), was.code()), code);
        return CommandPlan.of(
                context.newTransaction().update(old, old.spec().with(was.tried(right))),
                old.key(),
                right ? "code given" : "wrong code");
    }

    /** Omits the code. */
    @Override
    public String toString() {
        return "ConfirmOperation[" + operation + "]";
    }
}
