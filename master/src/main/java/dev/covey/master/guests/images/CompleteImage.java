package dev.covey.master.guests.images;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Marks an image as fully uploaded to the active master.
 *
 * @param image id
 */
public record CompleteImage(String image) implements Command {

    @Override
    public Kind kind() {
        return GuestKinds.IMAGE;
    }

    @Override
    public String verb() {
        return "complete";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().require(GuestKinds.IMAGE, image);
        TransactionBuilder builder = context.newTransaction();
        if (!old.spec().complete()) {
            builder.update(old, old.spec().asUploaded());
        }
        return CommandPlan.of(builder, old.key(), "name " + old.name());
    }
}
