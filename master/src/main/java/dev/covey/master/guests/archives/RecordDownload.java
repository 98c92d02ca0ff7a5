package dev.covey.master.guests.archives;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.runtime.resource.TimeOrderedIds;

/**
 * Records an event and an audit entry before an instance's data leaves the cluster.
 *
 * @param what such as {@code instance 'web'}
 */
public record RecordDownload(Key subject, String what) implements Command {
    @Override
    public Kind kind() {
        return GuestKinds.INSTANCE;
    }

    @Override
    public String verb() {
        return "download";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var event = new EventSpec(
                EventSpec.Severity.NOTICE,
                "instance_downloaded",
                subject.toString(),
                "%s downloads %s.".formatted(context.actor().name(), what));
        return CommandPlan.of(
                context.newTransaction().event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event),
                subject,
                what);
    }
}
