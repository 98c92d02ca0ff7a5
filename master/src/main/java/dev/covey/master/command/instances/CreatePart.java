package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Moment;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;

/**
 * Creates a resource that instances depend on: a flavor, a keypair, or an image awaiting upload.
 */
public record CreatePart(String name, ResourceSpec part) implements Command {

    @Override
    public Kind kind() {
        return Kind.of(part);
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public Drafted draft(Moment moment) {
        ResourceMeta meta = moment.fresh(name);
        return Drafted.of(
                moment.draft().create(meta, part), new Key(kind(), meta.id()), "name " + name);
    }
}
