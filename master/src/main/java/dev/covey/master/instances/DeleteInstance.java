package dev.covey.master.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import java.util.OptionalLong;

/**
 * Deletes an instance with all that is on its disk.
 *
 * @param instance id or name
 * @param revision the expected revision, if any
 */
public record DeleteInstance(String instance, OptionalLong revision) implements Command {

    @Override
    public Kind kind() {
        return Kind.INSTANCE;
    }

    @Override
    public String verb() {
        return "delete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().find(Type.INSTANCE, instance);
        CommandPreconditions.revision(old, revision);
        return CommandPlan.of(
                context.newTransaction().delete(old), old.key(), "name " + old.name());
    }
}
