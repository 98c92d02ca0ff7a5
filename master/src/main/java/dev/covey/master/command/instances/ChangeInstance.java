package dev.covey.master.command.instances;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Labels;
import dev.covey.master.command.Moment;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Kind;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts, stops or renames an instance; absent fields are unchanged. Its image and flavor cannot
 * change.
 *
 * @param instance id or name
 * @param revision the expected revision, if any
 */
public record ChangeInstance(
        String instance,
        OptionalLong revision,
        Optional<String> name,
        Optional<Boolean> running,
        Labels labels)
        implements Command {

    @Override
    public Kind kind() {
        return Kind.INSTANCE;
    }

    @Override
    public String verb() {
        return "update";
    }

    @Override
    public Drafted draft(Moment moment) {
        var old = moment.resources().find(Type.INSTANCE, instance);
        Expect.revision(old, revision);
        if (running.isPresent()) {
            OnWorker.expect(old);
        }
        InstanceSpec spec = old.spec().running(running.orElse(old.spec().running()));
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        TransactionBuilder builder = moment.draft();
        if (!spec.equals(old.spec()) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        String detail = "name %s, running %s".formatted(next.name(), spec.running());
        return Drafted.of(builder, old.key(), detail);
    }
}
