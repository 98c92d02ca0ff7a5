package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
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
    public Drafted draft(Moment moment) {
        var old = moment.resources().find(Type.INSTANCE, instance);
        Expect.revision(old, revision);
        return Drafted.of(moment.draft().delete(old), old.key(), "name " + old.name());
    }
}
