package dev.covey.master.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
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
        LabelPatch labels)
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
    public CommandPlan plan(CommandContext context) {
        var old = context.resources().find(Type.INSTANCE, instance);
        CommandPreconditions.revision(old, revision);
        if (running.isPresent()) {
            WorkerInstanceCheck.expect(old);
        }
        InstanceSpec spec = old.spec().running(running.orElse(old.spec().running()));
        ResourceMeta next = labels.of(old.meta().named(name.orElse(old.name())));
        TransactionBuilder builder = context.newTransaction();
        if (!spec.equals(old.spec()) || !next.equals(old.meta())) {
            builder.update(old, next.next(), spec);
        }
        String detail = "name %s, running %s".formatted(next.name(), spec.running());
        return CommandPlan.of(builder, old.key(), detail);
    }
}
