package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageSpec;

/** Creates an image that awaits its content. */
public record CreateImage(String name, ImageSpec image) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.IMAGE;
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
