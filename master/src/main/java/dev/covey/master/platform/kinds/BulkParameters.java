package dev.covey.master.platform.kinds;

import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.operations.OperationParameters;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.access.AccessRole;
import dev.covey.model.cluster.access.TokenScope;
import java.util.List;

/**
 * What a bulk operation does, and within whose rights.
 *
 * @param owner the id of the administrator who has started it or owns the token; empty for none
 */
@StoredAt("parameters/" + OperationSpec.BULK_CHANGE)
public record BulkParameters(
        String kind, String action, List<String> flags, AccessRole role, String owner, TokenScope scope) {

    static BulkParameters of(BulkAction<?, ?> action, CommandActor actor) {
        return new BulkParameters(
                action.kind().kind().word(),
                action.verb(),
                action.flags(),
                actor.permission(),
                actor.owner(),
                actor.scope());
    }

    /** Returns whether an operation is a bulk change that an actor has started, with the rights that it has now. */
    public static boolean isOwnedBy(OperationSpec operation, CommandActor actor) {
        return operation.type().equals(OperationSpec.BULK_CHANGE)
                && starter(operation).equals(actor);
    }

    static CommandActor starter(OperationSpec operation) {
        BulkParameters stored = OperationParameters.of(operation, BulkParameters.class);
        return new CommandActor(operation.actor(), stored.role, stored.owner, stored.scope);
    }
}
