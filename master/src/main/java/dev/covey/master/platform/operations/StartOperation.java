package dev.covey.master.platform.operations;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.OperationSpec;
import dev.covey.model.ResourceMeta;
import java.util.Map;

/**
 * Starts a long-running operation.
 *
 * @param id the id to assign
 * @param type such as {@code node-connect}
 * @param subject a human-readable target
 * @param parameters never a secret
 */
public record StartOperation(String id, String type, String subject, Map<String, String> parameters)
        implements Command {

    public StartOperation {
        parameters = Map.copyOf(parameters);
    }

    @Override
    public Kind kind() {
        return Kind.OPERATION;
    }

    @Override
    public String verb() {
        return "start";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ResourceMeta meta = ResourceMeta.first(id, type + "-" + id.substring(0, 8), context.now());
        OperationSpec spec = OperationSpec.of(type, subject, context.actor().name(), parameters);
        return CommandPlan.of(
                context.newTransaction().create(meta, spec),
                new Key(Kind.OPERATION, id),
                type + " " + subject);
    }
}
