package dev.covey.master.command.work;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.master.command.Seals;
import dev.covey.model.ConfirmationCode;
import dev.covey.model.Kind;
import dev.covey.model.OperationSpec;
import dev.covey.model.OperationStatus;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.Sha256Digests;

/**
 * Submits an operation's confirmation code. A wrong code is also committed and uses up a try; the
 * operation shows the result.
 *
 * @param operation id or name
 */
public record ConfirmOperation(String operation, String code, Seals seals) implements Command {

    @Override
    public Kind kind() {
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "confirm";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<OperationSpec, OperationStatus> old =
                moment.resources().find(Type.OPERATION, operation);
        ConfirmationCode was =
                old.spec()
                        .confirmation()
                        .filter(c -> c.isOpen(moment.now()) && !old.spec().cancelled())
                        .orElseThrow(
                                () ->
                                        Expect.conflict(
                                                "no_code_awaited",
                                                "Expected an operation that waits for its code, but '%s' is not waiting for one. Start it again."
                                                        .formatted(old.name())));
        boolean right = Sha256Digests.constantTimeEquals(seals.open(old.key().specRow(), was.code()), code);
        return Drafted.of(
                moment.draft().update(old, old.spec().with(was.tried(right))),
                old.key(),
                right ? "code given" : "wrong code");
    }

    /** Omits the code. */
    @Override
    public String toString() {
        return "ConfirmOperation[" + operation + "]";
    }
}
