package dev.covey.master.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;

/** Creates a resource that instances depend on: a flavor, a keypair, or an image awaiting upload. */
public record CreateInstanceDependency(String name, ResourceSpec part) implements Command {

    @Override
    public Kind kind() {
        return Kind.of(part);
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ResourceMeta meta = context.newMeta(name);
        return CommandPlan.of(context.newTransaction().create(meta, part), new Key(kind(), meta.id()), "name " + name);
    }
}
