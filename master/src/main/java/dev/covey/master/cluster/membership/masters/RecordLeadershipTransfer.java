package dev.covey.master.cluster.membership.masters;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.TimeOrderedIds;

/**
 * Records an event and an audit entry before a leadership transfer.
 *
 * @param node id or name
 */
public record RecordLeadershipTransfer(String node) implements Command {

    @Override
    public Kind kind() {
        return CoreKinds.NODE;
    }

    @Override
    public String verb() {
        return "make-master";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        var to = context.resources().find(CoreKinds.NODE, node);
        EventSpec event = new EventSpec(
                EventSpec.Severity.NOTICE,
                "master_transfer",
                to.key().toString(),
                "Node '" + to.name() + "' is becoming the active master.");
        return CommandPlan.of(
                context.newTransaction().event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event),
                to.key(),
                "name " + to.name());
    }
}
