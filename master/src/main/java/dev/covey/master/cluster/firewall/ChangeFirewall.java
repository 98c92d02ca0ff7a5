package dev.covey.master.cluster.firewall;

import dev.covey.master.cluster.firewall.rules.FirewallSource;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.EventSpec;
import dev.covey.runtime.resource.TimeOrderedIds;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.function.Function;

/**
 * Replaces the firewall's row and records an event.
 *
 * @param outcome what happened to the change, such as {@code confirmed}
 * @param transition returns the new row, or refuses
 */
record ChangeFirewall(
        String verb,
        String outcome,
        Function<FirewallSnapshot, StoredFirewall> transition,
        List<FirewallSource> sources)
        implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String action() {
        return "firewall." + verb;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        FirewallSnapshot snapshot = FirewallSnapshot.read(context.resources(), context.now(), sources);
        StoredFirewall next = transition.apply(snapshot);
        EventSpec event = new EventSpec(
                EventSpec.Severity.NOTICE,
                "firewall_" + verb,
                "",
                "A firewall change was %s by %s."
                        .formatted(outcome, context.actor().name()));
        TransactionBuilder builder = next.equals(snapshot.stored())
                ? context.newTransaction()
                : next.write(context.resources().view())
                        .event(TimeOrderedIds.id(context.now(), context.ids()), context.now(), event);
        return CommandPlan.of(
                builder,
                context.resources().needOwnCluster().key(),
                "version " + next.inForce(context.now()).id());
    }
}
