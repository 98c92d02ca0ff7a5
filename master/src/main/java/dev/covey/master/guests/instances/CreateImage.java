package dev.covey.master.guests.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.ImageSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;

/** Creates an image that awaits its content. */
public record CreateImage(String name, ImageSpec image) implements Command {

    @Override
    public Kind kind() {
        return Kind.IMAGE;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ResourceMeta meta = context.newMeta(name);
        return CommandPlan.of(context.newTransaction().create(meta, image), new Key(kind(), meta.id()), "name " + name);
    }
}
