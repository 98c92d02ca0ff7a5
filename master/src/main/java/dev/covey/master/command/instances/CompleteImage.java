package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.model.Kind;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;

/**
 * Marks an image as fully uploaded to the active master.
 *
 * @param image id
 */
public record CompleteImage(String image) implements Command {

    @Override
    public Kind kind() {
        return Kind.IMAGE;
    }

    @Override
    public String verb() {
        return "complete";
    }

    @Override
    public Drafted draft(Moment moment) {
        var old = moment.resources().require(Type.IMAGE, image);
        TransactionBuilder builder = moment.draft();
        if (!old.spec().whole()) {
            builder.update(old, old.spec().asUploaded());
        }
        return Drafted.of(builder, old.key(), "name " + old.name());
    }
}
